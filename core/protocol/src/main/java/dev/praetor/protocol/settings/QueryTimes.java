package dev.praetor.protocol.settings;

import java.time.Duration;

/**
 * The wait times of blocking queries.
 *
 * @param defaultWait the default ({@code default_query_time}, 300 s)
 * @param max the maximum ({@code max_query_time}, 600 s)
 */
public record QueryTimes(Duration defaultWait, Duration max) {

    public static final QueryTimes DEFAULT = new QueryTimes(Duration.ofMinutes(5), Duration.ofMinutes(10));

    /** Returns the effective wait for a requested one. Zero or less selects the default. */
    public Duration of(Duration requested) {
        Duration wait = requested.isPositive() ? requested : defaultWait;
        return wait.compareTo(max) > 0 ? max : wait;
    }
}
