package dev.praetor.state.search;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Extracts the text around a match. */
final class Excerpt {

    /** The characters shown before the match; {@code LENGTH} is the total. */
    private static final int BEFORE = 30;

    private static final int LENGTH = 80;
    private static final String ELLIPSIS = "…";

    private Excerpt() {}

    /** Whether bytes are UTF-8. */
    static boolean isText(byte[] bytes) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException binary) {
            return false;
        }
    }

    /**
     * Returns up to 80 characters around an offset, with ellipses where text is omitted.
     *
     * @param text UTF-8
     * @param offset the byte offset of a character
     */
    static String of(byte[] text, int offset) {
        int from = offset;
        for (int count = 0; count < BEFORE && from > 0; count++) {
            from--;
            while (!beginsCharacter(text[from])) {
                from--;
            }
        }
        int to = from;
        for (int count = 0; count < LENGTH && to < text.length; count++) {
            to++;
            while (to < text.length && !beginsCharacter(text[to])) {
                to++;
            }
        }
        return (from > 0 ? ELLIPSIS : "")
                + new String(text, from, to - from, StandardCharsets.UTF_8)
                + (to < text.length ? ELLIPSIS : "");
    }

    private static boolean beginsCharacter(byte part) {
        return (part & 0xc0) != 0x80;
    }
}
