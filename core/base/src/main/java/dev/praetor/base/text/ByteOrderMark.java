package dev.praetor.base.text;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The byte order mark U+FEFF, which some editors and shells write at the start of a file. Its bytes identify the
 * encoding.
 */
enum ByteOrderMark {
    UTF_8(StandardCharsets.UTF_8, "\ufeff"),
    UTF_16_LITTLE_ENDIAN(StandardCharsets.UTF_16LE, "\ufeff"),
    UTF_16_BIG_ENDIAN(StandardCharsets.UTF_16BE, "\ufeff"),
    /** No mark: the text is UTF-8. */
    NONE(StandardCharsets.UTF_8, "");

    private final Charset charset;
    private final String character;

    ByteOrderMark(Charset charset, String character) {
        this.charset = charset;
        this.character = character;
    }

    /** Returns the byte order mark at the start of the input. */
    static ByteOrderMark of(byte[] text) {
        for (ByteOrderMark mark : values()) {
            byte[] bytes = mark.bytes();
            if (text.length >= bytes.length && Arrays.equals(text, 0, bytes.length, bytes, 0, bytes.length)) {
                return mark;
            }
        }
        return NONE;
    }

    private byte[] bytes() {
        return character.getBytes(charset);
    }

    Charset charset() {
        return charset;
    }

    /** Returns the length in bytes. */
    int length() {
        return bytes().length;
    }
}
