package dev.praetor.base.pki;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * How long before its expiry a certificate is logged. Pure.
 *
 * @param warning the time left at which warnings start
 * @param critical the time left at which they become errors
 */
public record ExpiryThresholds(Duration warning, Duration critical) {

    public static final ExpiryThresholds DEFAULT = new ExpiryThresholds(Duration.ofDays(30), Duration.ofDays(7));

    /** Logs only certificates that have already expired. */
    public static final ExpiryThresholds NONE = new ExpiryThresholds(Duration.ZERO, Duration.ZERO);

    /** Returns the level at which to log a certificate, or {@code null} if its expiry is not near. */
    public @Nullable Level level(Instant notAfter, Instant now) {
        if (now.plus(critical).isAfter(notAfter)) {
            return Level.ERROR;
        }
        return now.plus(warning).isAfter(notAfter) ? Level.WARN : null;
    }
}
