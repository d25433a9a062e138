package dev.praetor.base.go;

import java.io.ByteArrayOutputStream;
import java.util.Base64;

/**
 * Decodes Base64 like Go's {@code base64.StdEncoding}: skips line breaks, requires padding and reports the offset of an
 * error.
 */
public final class GoBase64 {

    /**
     * The result of decoding.
     *
     * @param bytes the bytes decoded before any error
     * @param error Go's error message, or an empty string
     */
    public record Decoded(byte[] bytes, String error) {}

    private final String text;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private int position;

    private GoBase64(String text) {
        this.text = text;
    }

    public static Decoded decode(String text) {
        // The JDK is many times faster, and agrees with Go on everything that it accepts at this length.
        if (text.length() % 4 == 0) {
            try {
                return new Decoded(Base64.getDecoder().decode(text), "");
            } catch (IllegalArgumentException invalidOrWrapped) {
                return decodeSlowly(text);
            }
        }
        return decodeSlowly(text);
    }

    static Decoded decodeSlowly(String text) {
        GoBase64 decoder = new GoBase64(text);
        int error = decoder.run();
        return new Decoded(decoder.out.toByteArray(), error < 0 ? "" : "illegal base64 data at input byte " + error);
    }

    /** Decodes groups of four characters. Returns the offset of an error, or -1. */
    private int run() {
        int group = 0;
        int count = 0;
        while (position < text.length()) {
            char c = text.charAt(position++);
            if (c == '\n' || c == '\r') {
                continue;
            }
            if (c == '=') {
                return padding(group, count);
            }
            int value = value(c);
            if (value < 0) {
                return position - 1;
            }
            group = group << 6 | value;
            count++;
            if (count == 4) {
                out.write(group >> 16);
                out.write(group >> 8);
                out.write(group);
                group = 0;
                count = 0;
            }
        }
        return count == 0 ? -1 : position - count;
    }

    private int padding(int group, int count) {
        int error = -1;
        if (count < 2) {
            return position - 1;
        }
        if (count == 2) {
            skipLineEnds();
            if (position == text.length()) {
                return text.length();
            }
            if (text.charAt(position) != '=') {
                return position - 1;
            }
            position++;
        }
        skipLineEnds();
        if (position < text.length()) {
            error = position;
        }
        if (count == 2) {
            out.write(group >> 4);
        } else {
            out.write(group >> 10);
            out.write(group >> 2);
        }
        return error;
    }

    private void skipLineEnds() {
        while (position < text.length() && (text.charAt(position) == '\n' || text.charAt(position) == '\r')) {
            position++;
        }
    }

    private static int value(char c) {
        if (c >= 'A' && c <= 'Z') {
            return c - 'A';
        }
        if (c >= 'a' && c <= 'z') {
            return c - 'a' + 26;
        }
        if (c >= '0' && c <= '9') {
            return c - '0' + 52;
        }
        return c == '+' ? 62 : c == '/' ? 63 : -1;
    }
}
