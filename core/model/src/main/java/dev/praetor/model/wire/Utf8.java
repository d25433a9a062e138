package dev.praetor.model.wire;

/** Encodes strings as UTF-8 without an intermediate copy. A lone surrogate becomes U+FFFD. */
final class Utf8 {

    private Utf8() {}

    /** Returns the encoded length in bytes. */
    static int length(String text) {
        int chars = text.length();
        int length = chars;
        for (int index = 0; index < chars; index++) {
            char character = text.charAt(index);
            if (character < 0x80) {
                continue;
            }
            length++;
            if (character < 0x800) {
                continue;
            }
            length++;
            if (isPair(text, index)) {
                index++;
            }
        }
        return length;
    }

    /** Appends a string to a buffer that has room for it, and returns the end offset. */
    static int append(String text, byte[] buffer, int from) {
        int at = from;
        int chars = text.length();
        for (int index = 0; index < chars; index++) {
            char character = text.charAt(index);
            if (character < 0x80) {
                buffer[at++] = (byte) character;
                continue;
            }
            int codePoint = Character.isSurrogate(character) ? 0xfffd : character;
            if (isPair(text, index)) {
                codePoint = text.codePointAt(index);
                index++;
            }
            at = appendCodePoint(codePoint, buffer, at);
        }
        return at;
    }

    private static boolean isPair(String text, int index) {
        return Character.isHighSurrogate(text.charAt(index))
                && index + 1 < text.length()
                && Character.isLowSurrogate(text.charAt(index + 1));
    }

    /** Appends a character beyond ASCII and returns the end. */
    static int appendCodePoint(int codePoint, byte[] buffer, int from) {
        int at = from;
        if (codePoint < 0x800) {
            buffer[at++] = (byte) (0xc0 | (codePoint >> 6));
        } else {
            if (codePoint < 0x10000) {
                buffer[at++] = (byte) (0xe0 | (codePoint >> 12));
            } else {
                buffer[at++] = (byte) (0xf0 | (codePoint >> 18));
                buffer[at++] = (byte) (0x80 | ((codePoint >> 12) & 0x3f));
            }
            buffer[at++] = (byte) (0x80 | ((codePoint >> 6) & 0x3f));
        }
        buffer[at++] = (byte) (0x80 | (codePoint & 0x3f));
        return at;
    }
}
