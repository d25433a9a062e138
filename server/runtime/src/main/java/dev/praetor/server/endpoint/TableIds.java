package dev.praetor.server.endpoint;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Validates IDs as Consul's table indexes do, which allow hyphens anywhere. */
public final class TableIds {

    public static final String ODD_LENGTH = "index error: Input (without hyphens) must be even length";

    private static final int LENGTH = 36;
    private static final int HYPHENS = 4;

    private TableIds() {}

    /** Returns Consul's index error for an invalid ID, or {@code null} if the ID is valid. */
    public static @Nullable String validationError(String id) {
        if (id.length() != LENGTH) {
            return "index error: UUID must be 36 characters";
        }
        String digits = id.replace("-", "");
        int hyphens = LENGTH - digits.length();
        if (hyphens > HYPHENS) {
            return "index error: UUID should have maximum of 4 \"-\"; got " + hyphens;
        }
        if (digits.length() % 2 != 0) {
            return ODD_LENGTH;
        }
        for (int at = 0; at < digits.length(); at++) {
            char each = digits.charAt(at);
            if (Character.digit(each, 16) < 0) {
                return String.format(
                        Locale.ROOT,
                        "index error: Invalid UUID: encoding/hex: invalid byte: U+%04X '%c'",
                        (int) each,
                        each);
            }
        }
        return null;
    }
}
