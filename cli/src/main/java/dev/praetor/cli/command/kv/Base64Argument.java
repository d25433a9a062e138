package dev.praetor.cli.command.kv;

import dev.praetor.base.text.TextDecoder;
import java.nio.charset.StandardCharsets;

/** Normalizes user-supplied base64, which may have a byte-order mark, line breaks or missing {@code =} padding. */
final class Base64Argument {

    private Base64Argument() {}

    /**
     * Returns the text with any missing padding added. Invalid characters are left in place so that errors report the
     * right offset.
     */
    static String text(byte[] data) {
        String text = new String(TextDecoder.withoutMark(data), StandardCharsets.UTF_8).stripTrailing();
        if (text.endsWith("=")) {
            return text;
        }
        long characters = text.chars()
                .filter(character -> character != '\n' && character != '\r')
                .count();
        return text
                + switch ((int) (characters % 4)) {
                    case 2 -> "==";
                    case 3 -> "=";
                    default -> "";
                };
    }
}
