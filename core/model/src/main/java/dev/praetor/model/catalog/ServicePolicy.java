package dev.praetor.model.catalog;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The health policies in the {@code Meta} of a {@code service-defaults} entry. An invalid value turns its policy off,
 * because restores and replication skip validation. Pure.
 */
public final class ServicePolicy {
    public static final String FLAP_WINDOW = "praetor-flap-window";
    public static final String PROTECT_THRESHOLD = "praetor-protect-threshold";

    /** The start of a held check's output. */
    public static final String FLAPPING = "Flapping:";

    private static final Duration MIN_WINDOW = Duration.ofSeconds(5);
    private static final Duration MAX_WINDOW = Duration.ofHours(1);

    private ServicePolicy() {}

    /** Returns the flap window, or zero if flap damping is off. */
    public static Duration flapWindow(@Nullable Map<String, String> meta) {
        String text = meta == null ? null : meta.get(FLAP_WINDOW);
        if (text == null) {
            return Duration.ZERO;
        }
        try {
            Duration window = GoDuration.parse(text);
            return window.compareTo(MIN_WINDOW) >= 0 && window.compareTo(MAX_WINDOW) <= 0 ? window : Duration.ZERO;
        } catch (GoParseException invalid) {
            return Duration.ZERO;
        }
    }

    /** Returns the protect threshold, or 0 if protection is off. */
    public static double protectThreshold(@Nullable Map<String, String> meta) {
        String text = meta == null ? null : meta.get(PROTECT_THRESHOLD);
        // Java's parser also accepts spaces, hexadecimal numbers and suffixes such as "f".
        if (text == null || !text.chars().allMatch(character -> "0123456789.eE+-".indexOf(character) >= 0)) {
            return 0;
        }
        try {
            double threshold = Double.parseDouble(text);
            return threshold > 0 && threshold <= 1 ? threshold : 0;
        } catch (NumberFormatException invalid) {
            return 0;
        }
    }

    /** Returns the error for the first invalid policy, or an empty string. */
    public static String error(@Nullable Map<String, String> meta) {
        if (meta == null) {
            return "";
        }
        String window = meta.get(FLAP_WINDOW);
        if (window != null && flapWindow(meta).isZero()) {
            return invalid(FLAP_WINDOW, window, "a duration from 5s to 1h");
        }
        String threshold = meta.get(PROTECT_THRESHOLD);
        return threshold != null && protectThreshold(meta) == 0
                ? invalid(PROTECT_THRESHOLD, threshold, "a number above 0 and at most 1")
                : "";
    }

    private static String invalid(String key, String value, String expected) {
        return "Invalid value " + GoQuote.quote(value) + " for Meta key " + key + ": must be " + expected;
    }

    /** Returns whether a stored check shows that flap damping holds it critical. */
    public static boolean isHeld(HealthCheck check) {
        return check.isCritical() && check.output().startsWith(FLAPPING);
    }
}
