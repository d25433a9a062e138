package dev.praetor.server.route;

import java.time.Duration;

/**
 * The wait times of blocking queries.
 *
 * @param standard the default ({@code default_query_time}, 300 s)
 * @param longest the maximum ({@code max_query_time}, 600 s)
 */
public record QueryTimes(Duration standard, Duration longest) {

    public static final QueryTimes DEFAULT = new QueryTimes(Duration.ofMinutes(5), Duration.ofMinutes(10));

    /** Returns the effective wait for a requested one. Zero or less selects the default. */
    public Duration of(Duration asked) {
        Duration wait = asked.isPositive() ? asked : standard;
        return wait.compareTo(longest) > 0 ? longest : wait;
    }
}
