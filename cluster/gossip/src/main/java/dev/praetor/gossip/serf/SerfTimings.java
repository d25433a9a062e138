package dev.praetor.gossip.serf;

import java.time.Duration;

/**
 * Serf's timeouts and intervals. Users can configure only the first ({@code reconnect_timeout},
 * {@code reconnect_timeout_wan}); tests shorten the others.
 *
 * @param reconnectTimeout how long a failed member is kept and retried, unless its {@code rc_tm} tag overrides this
 * @param tombstoneTimeout how long a left member is kept
 * @param reapInterval how often to check for members to reap
 * @param reconnectInterval how often to try to reconnect to a failed member
 * @param intentTimeout how long an intent for an unknown member is buffered
 * @param queueCheckInterval how often to check the queue depths
 * @param broadcastTimeout how long a leave waits for its broadcast
 * @param leavePropagateDelay how long to keep acknowledging probes afterwards, while the leave propagates
 */
public record SerfTimings(
        Duration reconnectTimeout,
        Duration tombstoneTimeout,
        Duration reapInterval,
        Duration reconnectInterval,
        Duration intentTimeout,
        Duration queueCheckInterval,
        Duration broadcastTimeout,
        Duration leavePropagateDelay) {

    /** Consul's values (wire-gossip.md 7.5 to 7.15). */
    public static final SerfTimings DEFAULT = new SerfTimings(
            Duration.ofHours(72),
            Duration.ofHours(24),
            Duration.ofSeconds(15),
            Duration.ofSeconds(30),
            Duration.ofMinutes(5),
            Duration.ofSeconds(30),
            Duration.ofSeconds(5),
            Duration.ofSeconds(3));

    /** Returns a copy with a different reconnect timeout. Zero selects the default. */
    public SerfTimings withReconnectTimeout(Duration changed) {
        return new SerfTimings(
                changed.isZero() ? DEFAULT.reconnectTimeout : changed,
                tombstoneTimeout,
                reapInterval,
                reconnectInterval,
                intentTimeout,
                queueCheckInterval,
                broadcastTimeout,
                leavePropagateDelay);
    }
}
