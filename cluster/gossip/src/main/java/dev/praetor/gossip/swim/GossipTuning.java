package dev.praetor.gossip.swim;

import java.time.Duration;

/**
 * The values of {@code gossip_lan} or {@code gossip_wan} (config.md section 5; defaults in wire-gossip.md section 6).
 * Shorter intervals speed up propagation and failure detection at the cost of more packets.
 *
 * @param gossipInterval the time between gossip rounds; zero for no rounds
 * @param gossipNodes the number of nodes to gossip to in each round
 * @param retransmitMultiplier a broadcast is transmitted this many times the base-10 logarithm of the node count,
 *     rounded up
 * @param probeInterval the time between probes; zero for no probes
 * @param probeTimeout how long to wait for a direct ack before probing indirectly
 * @param suspicionMultiplier a suspect has at least this many times the logarithm of the node count times the probe
 *     interval to refute
 */
public record GossipTuning(
        Duration gossipInterval,
        int gossipNodes,
        int retransmitMultiplier,
        Duration probeInterval,
        Duration probeTimeout,
        int suspicionMultiplier) {

    /** The defaults of the LAN pool. */
    public static final GossipTuning LAN =
            new GossipTuning(Duration.ofMillis(200), 3, 4, Duration.ofSeconds(1), Duration.ofMillis(500), 4);

    /** The defaults of the WAN pool. */
    public static final GossipTuning WAN =
            new GossipTuning(Duration.ofMillis(500), 3, 4, Duration.ofSeconds(5), Duration.ofSeconds(3), 6);

    /**
     * The unit of query timeouts. If gossip rounds are disabled, queries spread on probe packets, so a probe interval
     * applies.
     */
    public Duration queryTimeUnit() {
        return gossipInterval.isPositive() ? gossipInterval : LAN.probeInterval;
    }

    /** The unit of suspicion timeouts. A node that sends no probes must still give a suspect time to refute. */
    Duration suspicionTimeUnit() {
        return probeInterval.isPositive() ? probeInterval : WAN.probeInterval;
    }

    /** Returns the tuning that dev mode uses for both pools (wire-gossip.md section 6). */
    public GossipTuning development() {
        Duration quick = Duration.ofMillis(100);
        return new GossipTuning(quick, gossipNodes, retransmitMultiplier, quick, quick, 3);
    }
}
