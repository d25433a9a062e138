package dev.praetor.base.text;

import java.nio.charset.StandardCharsets;

/**
 * A position in a file, as editors show it.
 *
 * @param line 1-based
 * @param column 1-based, in characters
 */
public record TextPosition(int line, int column) {

    /** Returns the position of a byte offset in UTF-8 text. The end offset maps to just after the last character. */
    public static TextPosition of(byte[] text, int offset) {
        int line = 1;
        int start = 0;
        for (int at = 0; at < offset; at++) {
            if (text[at] == '\n') {
                line++;
                start = at + 1;
            }
        }
        String before = new String(text, start, offset - start, StandardCharsets.UTF_8);
        return new TextPosition(line, before.codePointCount(0, before.length()) + 1);
    }

    @Override
    public String toString() {
        return "line " + line + ", column " + column;
    }
}
