package dev.praetor.gossip.swim;

import java.time.Duration;

/**
 * Timings that differ between the LAN and WAN pools and are not configurable (wire-gossip.md section 6).
 *
 * @param pushPullInterval the time between push/pulls with a random node, in pools of up to 32 nodes
 * @param gossipToTheDead how long a dead node still receives gossip, and the minimum time it is kept
 * @param streamTimeout the timeout for connecting and for each stream message
 */
public record PoolTimings(Duration pushPullInterval, Duration gossipToTheDead, Duration streamTimeout) {

    public static final PoolTimings LAN =
            new PoolTimings(Duration.ofSeconds(30), Duration.ofSeconds(30), Duration.ofSeconds(10));

    public static final PoolTimings WAN =
            new PoolTimings(Duration.ofSeconds(60), Duration.ofSeconds(60), Duration.ofSeconds(30));
}
