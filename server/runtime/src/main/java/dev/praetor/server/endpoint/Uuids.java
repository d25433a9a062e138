package dev.praetor.server.endpoint;

import org.jspecify.annotations.Nullable;

/** Validates user-supplied UUIDs. */
public final class Uuids {

    private static final int LENGTH = 36;

    private Uuids() {}

    /** Returns Go's error message for an invalid UUID, or {@code null} if it is valid. */
    public static @Nullable String validationError(String id) {
        if (id.length() != LENGTH) {
            return "uuid string is wrong length";
        }
        for (int at = 0; at < LENGTH; at++) {
            if (isDash(at) && id.charAt(at) != '-') {
                return "uuid is improperly formatted";
            }
        }
        for (int at = 0; at < LENGTH; at++) {
            char each = id.charAt(at);
            if (!isDash(at) && Character.digit(each, 16) < 0) {
                return String.format("encoding/hex: invalid byte: U+%04X '%c'", (int) each, each);
            }
        }
        return null;
    }

    private static boolean isDash(int at) {
        return at == 8 || at == 13 || at == 18 || at == 23;
    }

    public static boolean isValid(String id) {
        return validationError(id) == null;
    }
}
