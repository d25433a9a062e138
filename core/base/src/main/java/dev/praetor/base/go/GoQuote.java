package dev.praetor.base.go;

import java.nio.charset.StandardCharsets;

/** Quotes strings as Go does. */
public final class GoQuote {

    private GoQuote() {}

    /** Quotes like {@code strconv.Quote} and {@code %q}, escaping unprintable characters. */
    public static String quote(String text) {
        StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
        text.codePoints().forEach(codePoint -> escape(quoted, codePoint, '"'));
        return quoted.append('"').toString();
    }

    /** Like {@link #quote(String)}, but also escapes everything outside ASCII, so that an HTTP header can hold it. */
    public static String quoteAscii(String text) {
        StringBuilder ascii = new StringBuilder();
        quote(text)
                .chars()
                .forEach(character -> ascii.append(
                        character <= '~' ? Character.toString(character) : "\\u%04x".formatted(character)));
        return ascii.toString();
    }

    /** Quotes like {@code strconv.Quote}. Bytes that are not valid UTF-8 become escapes such as {@code \xff}. */
    public static String quote(byte[] bytes) {
        StringBuilder quoted = new StringBuilder(bytes.length + 2).append('"');
        int at = 0;
        while (at < bytes.length) {
            int size = GoUtf8.characterLength(bytes, at, bytes.length);
            if (size == 0) {
                hex(quoted.append("\\x"), bytes[at] & 0xff, 2);
                at++;
            } else {
                String character = new String(bytes, at, size, StandardCharsets.UTF_8);
                escape(quoted, character.codePointAt(0), '"');
                at += size;
            }
        }
        return quoted.append('"').toString();
    }

    /** One character in single quotes as {@code strconv.QuoteRune} and {@code %q} print it. */
    public static String quoteCharacter(int codePoint) {
        StringBuilder quoted = new StringBuilder().append('\'');
        escape(quoted, codePoint, '\'');
        return quoted.append('\'').toString();
    }

    private static void escape(StringBuilder quoted, int codePoint, char quote) {
        if (codePoint == quote || codePoint == '\\') {
            quoted.append('\\').append((char) codePoint);
            return;
        }
        if (isPrintable(codePoint)) {
            quoted.appendCodePoint(codePoint);
            return;
        }
        switch (codePoint) {
            case 0x07 -> quoted.append("\\a");
            case '\b' -> quoted.append("\\b");
            case '\f' -> quoted.append("\\f");
            case '\n' -> quoted.append("\\n");
            case '\r' -> quoted.append("\\r");
            case '\t' -> quoted.append("\\t");
            case 0x0b -> quoted.append("\\v");
            default -> {
                if (codePoint < ' ' || codePoint == 0x7f) {
                    hex(quoted.append("\\x"), codePoint, 2);
                } else if (codePoint < 0x10000) {
                    hex(quoted.append("\\u"), Character.isSurrogate((char) codePoint) ? 0xfffd : codePoint, 4);
                } else {
                    hex(quoted.append("\\U"), codePoint, 8);
                }
            }
        }
    }

    /** As {@code strconv.IsPrint}: letters, marks, numbers, punctuation, symbols and the ASCII space. */
    public static boolean isPrintable(int codePoint) {
        if (codePoint == ' ') {
            return true;
        }
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SPACE_SEPARATOR -> false;
            default -> true;
        };
    }

    private static void hex(StringBuilder to, int value, int digits) {
        String text = Integer.toHexString(value);
        to.append("0".repeat(digits - text.length())).append(text);
    }

    /**
     * Quotes like Go's {@code time} package: escapes quotes and backslashes, and writes anything but printable ASCII as
     * hex bytes.
     */
    static String duration(String text) {
        StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
        for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
            int unsigned = next & 0xff;
            if (unsigned >= 0x80 || unsigned < ' ') {
                hex(quoted.append("\\x"), unsigned, 2);
            } else {
                if (unsigned == '"' || unsigned == '\\') {
                    quoted.append('\\');
                }
                quoted.append((char) unsigned);
            }
        }
        return quoted.append('"').toString();
    }
}
