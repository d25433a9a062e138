package dev.praetor.base.go;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Unquotes a Go string literal; the inverse of {@link GoQuote}. Each instance parses one literal. */
public final class GoUnquote {

    private static final String ESCAPES = "abfnrtv\\\"";
    private static final String ESCAPED = "\u0007\b\f\n\r\t\u000b\\\"";

    private final String literal;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private int position = 1;

    private GoUnquote(String literal) {
        this.literal = literal;
    }

    /**
     * As {@code strconv.Unquote} of a literal in double quotes or backquotes. Bytes that are not UTF-8 become U+FFFD.
     *
     * @throws GoParseException {@code invalid syntax}
     */
    public static String unquote(String literal) {
        char quote = literal.length() < 2 ? 0 : literal.charAt(0);
        if (quote == 0 || literal.charAt(literal.length() - 1) != quote) {
            throw invalid();
        }
        return switch (quote) {
            case '`' -> raw(literal.substring(1, literal.length() - 1));
            case '"' -> new GoUnquote(literal).interpret();
            default -> throw invalid();
        };
    }

    private static String raw(String content) {
        if (content.indexOf('`') >= 0) {
            throw invalid();
        }
        return content.replace("\r", "");
    }

    private String interpret() {
        int end = literal.length() - 1;
        while (position < end) {
            int codePoint = literal.codePointAt(position);
            position += Character.charCount(codePoint);
            if (codePoint == '"' || codePoint == '\n') {
                throw invalid();
            }
            if (codePoint == '\\') {
                escape(end);
            } else {
                append(codePoint);
            }
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private void escape(int end) {
        if (position >= end) {
            throw invalid();
        }
        char kind = literal.charAt(position++);
        switch (kind) {
            case 'x' -> bytes.write(digits(2, 16, end));
            case 'u' -> append(character(digits(4, 16, end)));
            case 'U' -> append(character(digits(8, 16, end)));
            case '0', '1', '2', '3', '4', '5', '6', '7' -> {
                position--;
                bytes.write(octal(end));
            }
            default -> {
                int escapeIndex = ESCAPES.indexOf(kind);
                if (escapeIndex < 0) {
                    throw invalid();
                }
                append(ESCAPED.charAt(escapeIndex));
            }
        }
    }

    private int octal(int end) {
        int value = digits(3, 8, end);
        if (value > 0xff) {
            throw invalid();
        }
        return value;
    }

    private int digits(int count, int radix, int end) {
        if (position + count > end) {
            throw invalid();
        }
        long value = 0;
        for (int index = 0; index < count; index++) {
            char next = literal.charAt(position++);
            int digit = next < 0x80 ? Character.digit(next, radix) : -1;
            if (digit < 0) {
                throw invalid();
            }
            value = value * radix + digit;
        }
        return (int) Math.min(value, Integer.MAX_VALUE);
    }

    private static int character(int codePoint) {
        if (codePoint > Character.MAX_CODE_POINT
                || codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
            throw invalid();
        }
        return codePoint;
    }

    private void append(int codePoint) {
        bytes.writeBytes(Character.toString(codePoint).getBytes(StandardCharsets.UTF_8));
    }

    private static GoParseException invalid() {
        return new GoParseException("invalid syntax");
    }
}
