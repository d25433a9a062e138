package dev.praetor.cli.format;

import java.util.List;

/** Writes {@code Label: value} lines with aligned values. Not thread-safe. */
public final class LabelledLines {

    private final StringBuilder out;
    private final String indentation;
    private final int width;

    /**
     * Creates a writer that appends to {@code out}.
     *
     * @param width the width of a label, including its colon and padding
     */
    public LabelledLines(StringBuilder out, String indentation, int width) {
        this.out = out;
        this.indentation = indentation;
        this.width = width;
    }

    public LabelledLines line(String label, String value) {
        out.append(indentation)
                .append(label)
                .append(':')
                .append(" ".repeat(width - label.length() - 1))
                .append(value)
                .append('\n');
        return this;
    }

    /** Writes a line unless the value is empty. */
    public LabelledLines lineIfAny(String label, String value) {
        return value.isEmpty() ? this : line(label, value);
    }

    /** Writes a line of comma-separated values. */
    public LabelledLines line(String label, List<String> values) {
        return line(label, String.join(", ", values));
    }
}
