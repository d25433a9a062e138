package dev.praetor.envoy.common;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Fits a user's values into the ranges that Envoy accepts. Config entries allow more, and one value out of range would
 * make Envoy reject a whole resource. Builders correct such values instead of failing, because the entry may have been
 * restored from a snapshot. A null result leaves the field to Envoy's default.
 */
public final class EnvoyRanges {

    public static final int MAX_HEADER_BYTES = 16_384;

    /** Envoy accepts up to 292 years, but multiplies some durations by ten. */
    private static final Duration MAX_DURATION = Duration.ofDays(3650);

    private static final Duration RESOLUTION = Duration.ofMillis(1);
    private static final long MAX_COUNT = 0xffff_ffffL;
    private static final int MAX_SNI_BYTES = 255;

    private EnvoyRanges() {}

    /** For a field in which zero has a meaning. The duration must not be negative. */
    public static Duration capped(Duration duration) {
        return duration.compareTo(MAX_DURATION) > 0 ? MAX_DURATION : duration;
    }

    /** For a field that must be positive. Envoy would round less than a millisecond down to zero. */
    public static @Nullable Duration positive(@Nullable Duration duration) {
        if (duration == null || !duration.isPositive()) {
            return null;
        }
        return duration.compareTo(RESOLUTION) < 0 ? RESOLUTION : capped(duration);
    }

    /** For an unsigned 32-bit field in which zero means unset. */
    public static @Nullable Long count(long value) {
        return value > 0 ? Math.min(value, MAX_COUNT) : null;
    }

    public static @Nullable Integer nonNegative(@Nullable Integer value) {
        return value == null || value < 0 ? null : value;
    }

    public static @Nullable Integer percent(@Nullable Integer value) {
        return value == null || value < 0 ? null : Math.min(value, 100);
    }

    /** Returns whether a string may be a header's name or value, or a host name. */
    public static boolean isHeaderText(String text) {
        return text.indexOf('\0') < 0 && text.indexOf('\r') < 0 && text.indexOf('\n') < 0;
    }

    /** Omits a server name that TLS cannot carry. The server's certificate is verified regardless. */
    public static @Nullable String sni(String name) {
        return name.indexOf('\0') < 0 && name.getBytes(StandardCharsets.UTF_8).length <= MAX_SNI_BYTES ? name : null;
    }
}
