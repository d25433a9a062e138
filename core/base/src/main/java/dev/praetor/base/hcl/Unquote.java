package dev.praetor.base.hcl;

import dev.praetor.base.go.GoUtf8;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Removes the quotes and escapes from a string. Text inside <code>${ }</code> is left unchanged. Not thread-safe. */
final class Unquote {

    private static final int REPLACEMENT = 0xfffd;

    private final String quoted;
    private final ByteArrayOutputStream out;
    private int position = 1;

    private Unquote(String quoted) {
        this.quoted = quoted;
        this.out = new ByteArrayOutputStream(quoted.length());
    }

    /**
     * Unquotes a string.
     *
     * @param quoted includes both quotes; the scanner has already validated its escapes
     */
    static String text(String quoted) {
        if (quoted.indexOf('\\') < 0) {
            return quoted.substring(1, quoted.length() - 1);
        }
        byte[] bytes = new Unquote(quoted).run();
        return GoUtf8.decode(bytes, 0, bytes.length);
    }

    private byte[] run() {
        int braces = 0;
        int end = quoted.length() - 1;
        while (position < end) {
            char c = quoted.charAt(position);
            if (braces == 0 && c == '$' && quoted.charAt(position + 1) == '{') {
                braces = 1;
                out.writeBytes(new byte[] {'$', '{'});
                position += 2;
            } else if (braces == 0 && c == '\\') {
                position++;
                escape();
            } else {
                braces += braces > 0 && c == '{' ? 1 : braces > 0 && c == '}' ? -1 : 0;
                int codePoint = quoted.codePointAt(position);
                write(codePoint);
                position += Character.charCount(codePoint);
            }
        }
        return out.toByteArray();
    }

    private void write(int codePoint) {
        out.writeBytes(Character.toString(codePoint).getBytes(StandardCharsets.UTF_8));
    }

    private void escape() {
        char c = quoted.charAt(position);
        position++;
        switch (c) {
            case 'a' -> out.write(7);
            case 'b' -> out.write('\b');
            case 'f' -> out.write('\f');
            case 'n' -> out.write('\n');
            case 'r' -> out.write('\r');
            case 't' -> out.write('\t');
            case 'v' -> out.write(11);
            case 'x' -> out.write((int) number(2, 16));
            case 'u' -> unicodeEscape();
            case 'U' -> {
                long codePoint = number(8, 16);
                write(codePoint > Character.MAX_CODE_POINT || isSurrogate(codePoint) ? REPLACEMENT : (int) codePoint);
            }
            case '0', '1', '2', '3', '4', '5', '6', '7' -> {
                position--;
                out.write((int) number(3, 8));
            }
            default -> out.write(c);
        }
    }

    private static boolean isSurrogate(long codePoint) {
        return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
    }

    /** As in JSON, a surrogate pair is one character and a lone surrogate is invalid. */
    private void unicodeEscape() {
        char first = (char) number(4, 16);
        if (!Character.isSurrogate(first)) {
            write(first);
            return;
        }
        if (Character.isHighSurrogate(first) && quoted.startsWith("\\u", position)) {
            int saved = position;
            position += 2;
            char second = (char) number(4, 16);
            if (Character.isLowSurrogate(second)) {
                write(Character.toCodePoint(first, second));
                return;
            }
            position = saved;
        }
        write(REPLACEMENT);
    }

    private long number(int digits, int radix) {
        long number = Long.parseLong(quoted, position, position + digits, radix);
        position += digits;
        return number;
    }
}
