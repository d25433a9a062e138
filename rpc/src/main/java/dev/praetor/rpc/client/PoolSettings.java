package dev.praetor.rpc.client;

import java.time.Duration;

/**
 * The idle limits of a pool (wire-rpc.md section 2).
 *
 * @param idleStreams the number of idle streams kept per connection
 * @param idleTime how long an idle connection is kept
 */
public record PoolSettings(int idleStreams, Duration idleTime) {

    /** The settings for servers. */
    public static final PoolSettings SERVER = new PoolSettings(64, Duration.ofMinutes(2));

    /** The settings for client agents. */
    public static final PoolSettings CLIENT = new PoolSettings(32, Duration.ofSeconds(127));
}
