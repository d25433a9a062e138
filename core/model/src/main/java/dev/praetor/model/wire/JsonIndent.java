package dev.praetor.model.wire;

import java.nio.charset.StandardCharsets;

/** Indents compact JSON as Go's {@code json.Indent} does: empty objects and lists stay closed, a space after colons. */
final class JsonIndent extends GrowingBuffer {

    private final String indentation;

    /** A line break and the indentation of the deepest level so far. */
    private byte[] lineStart = {};

    private JsonIndent(String indentation, byte[] buffer) {
        super(buffer, true);
        this.indentation = indentation;
    }

    /**
     * @param indentation ASCII
     * @param depth the nesting level of the line on which the value starts
     */
    static byte[] indent(byte[] json, String indentation, int depth) {
        JsonIndent out = new JsonIndent(indentation, SpareBuffer.take());
        out.run(json, depth);
        return out.finish();
    }

    /** Copies the input one piece at a time, from one inserted space or line break to the next. */
    private void run(byte[] json, int initialDepth) {
        int depth = initialDepth;
        int copied = 0;
        int at = 0;
        while (at < json.length) {
            switch (json[at++]) {
                case '"' -> at = endOfString(json, at);
                case ':' -> {
                    // The piece is one byte longer, and the space replaces that byte.
                    append(json, copied, at + 1);
                    buffer[length - 1] = ' ';
                    copied = at;
                }
                case ',' -> copied = breakLine(json, copied, at, depth);
                case '{', '[' -> {
                    if (json[at] == '}' || json[at] == ']') {
                        at++;
                    } else {
                        copied = breakLine(json, copied, at, ++depth);
                    }
                }
                case '}', ']' -> copied = breakLine(json, copied, at - 1, --depth);
                default -> {}
            }
        }
        append(json, copied, json.length);
    }

    /** Returns the position after the closing quote, given the position after the opening one. */
    private static int endOfString(byte[] json, int start) {
        int at = start;
        for (byte next = json[at++]; next != '"'; next = json[at++]) {
            if (next == '\\') {
                at++;
            }
        }
        return at;
    }

    /** Copies a piece of the input, starts a new line, and returns the end of the piece. */
    private int breakLine(byte[] json, int start, int end, int depth) {
        append(json, start, end);
        int size = 1 + depth * indentation.length();
        if (size > lineStart.length) {
            lineStart = ("\n" + indentation.repeat(2 * depth + 4)).getBytes(StandardCharsets.US_ASCII);
        }
        append(lineStart, 0, size);
        return end;
    }
}
