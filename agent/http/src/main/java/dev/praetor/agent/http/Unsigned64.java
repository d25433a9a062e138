package dev.praetor.agent.http;

import dev.praetor.base.go.GoQuote;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Parses unsigned 64-bit decimal numbers like Go's {@code strconv.ParseUint}. */
public final class Unsigned64 {
    private Unsigned64() {}

    /** Parses the text as an unsigned {@code long}, or throws the supplied error. */
    public static long parse(String text, Supplier<? extends RuntimeException> error) {
        Long number = parse(text);
        if (number == null) {
            throw error.get();
        }
        return number;
    }

    /**
     * Parses the text as an unsigned {@code long}.
     *
     * @param text need not be valid UTF-8
     * @throws HttpError 500 with Go's message if the text is not a number
     */
    public static long parseOrFail(byte[] text) {
        String digits = new String(text, StandardCharsets.ISO_8859_1);
        Long number = parse(digits);
        if (number == null) {
            String reason = isDecimal(digits) ? "value out of range" : "invalid syntax";
            throw new HttpError(500, "strconv.ParseUint: parsing " + GoQuote.quote(text) + ": " + reason);
        }
        return number;
    }

    private static @Nullable Long parse(String text) {
        if (!isDecimal(text)) {
            return null;
        }
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException outOfRange) {
            return null;
        }
    }

    private static boolean isDecimal(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return !text.isEmpty();
    }
}
