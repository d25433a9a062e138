package dev.praetor.base.syntax;

import dev.praetor.base.text.TextPosition;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Checks a properties file. Its only possible error is a bad Unicode escape, usually in a Windows path. {@link
 * java.util.Properties} finds that too, but without a position. Pure.
 */
final class PropertiesSyntax {

    private PropertiesSyntax() {}

    static @Nullable SyntaxError check(byte[] text) {
        boolean atLineStart = true;
        boolean inComment = false;
        int at = 0;
        while (at < text.length) {
            byte next = text[at];
            if (next == '\n' || next == '\r') {
                atLineStart = true;
                inComment = false;
            } else if (atLineStart && (next == '#' || next == '!')) {
                inComment = true;
            } else if (!inComment && next != ' ' && next != '\t' && next != '\f') {
                atLineStart = false;
                if (next == '\\') {
                    if (is(text, at + 1, 'u') && !hasFourDigits(text, at + 2)) {
                        return new SyntaxError(
                                Syntax.PROPERTIES,
                                TextPosition.of(text, at),
                                "\\u needs four hexadecimal digits; write a backslash as \\\\");
                    }
                    // An escaped line break continues the line, so no comment can start after it.
                    at += is(text, at + 1, '\r') && is(text, at + 2, '\n') ? 2 : 1;
                }
            }
            at++;
        }
        return null;
    }

    private static boolean is(byte[] text, int at, char expected) {
        return at < text.length && text[at] == expected;
    }

    private static boolean hasFourDigits(byte[] text, int from) {
        for (int at = from; at < from + 4; at++) {
            if (at >= text.length || !HexFormat.isHexDigit(text[at] & 0xff)) {
                return false;
            }
        }
        return true;
    }
}
