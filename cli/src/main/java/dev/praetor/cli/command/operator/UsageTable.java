package dev.praetor.cli.command.operator;

import java.util.ArrayList;
import java.util.List;

/**
 * A table laid out like Go's {@code text/tabwriter} with six spaces of padding. A column is as wide as its widest cell
 * among the adjacent rows that have that column. The last cell of a row is ignored. Not thread-safe.
 */
final class UsageTable {

    private static final int PADDING = 6;

    private final List<String[]> rows = new ArrayList<>();

    /** Adds a row. The last cell is not padded; append an empty cell to pad it. */
    void row(String... cells) {
        rows.add(cells);
    }

    @Override
    public String toString() {
        StringBuilder out = new StringBuilder();
        for (int row = 0; row < rows.size(); row++) {
            String[] cells = rows.get(row);
            for (int column = 0; column < cells.length; column++) {
                out.append(cells[column]);
                if (column < cells.length - 1) {
                    out.append(" ".repeat(width(row, column) - cells[column].length()));
                }
            }
            out.append('\n');
        }
        return out.toString();
    }

    /** Returns the width of a column within the block of adjacent rows that have it. */
    private int width(int row, int column) {
        int first = row;
        while (first > 0 && has(first - 1, column)) {
            first--;
        }
        int width = 0;
        for (int at = first; at < rows.size() && has(at, column); at++) {
            width = Math.max(width, rows.get(at)[column].length());
        }
        return width + PADDING;
    }

    private boolean has(int row, int column) {
        return rows.get(row).length - 1 > column;
    }
}
