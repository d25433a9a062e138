package dev.praetor.gossip.swim;

import java.net.InetSocketAddress;

/**
 * The memberlist settings of one pool.
 *
 * @param name the local node's name, unique in the pool
 * @param advertised the resolved address at which other nodes reach this node
 * @param security the requirements for packets and streams
 * @param compression whether to compress outbound messages, as Consul always does
 * @param logger the logger name, such as {@code agent.server.memberlist.lan}
 */
public record MemberlistSettings(
        String name,
        InetSocketAddress advertised,
        GossipTuning tuning,
        PoolTimings timings,
        Security security,
        boolean compression,
        String logger) {

    /**
     * The security requirements for packets and streams.
     *
     * @param verifyIncoming whether to reject unencrypted messages when there is a keyring
     * @param verifyOutgoing whether to encrypt all messages when there is a keyring
     * @param allowed the networks that nodes may be in
     */
    public record Security(boolean verifyIncoming, boolean verifyOutgoing, AllowedNetworks allowed) {

        public static final Security DEFAULT = new Security(true, true, AllowedNetworks.ALL);
    }

    /** Returns the default settings for a LAN pool. */
    public static MemberlistSettings lan(String name, InetSocketAddress advertised, String logger) {
        return new MemberlistSettings(
                name, advertised, GossipTuning.LAN, PoolTimings.LAN, Security.DEFAULT, true, logger);
    }

    public MemberlistSettings withTuning(GossipTuning changed) {
        return new MemberlistSettings(name, advertised, changed, timings, security, compression, logger);
    }

    public MemberlistSettings withSecurity(Security changed) {
        return new MemberlistSettings(name, advertised, tuning, timings, changed, compression, logger);
    }

    public MemberlistSettings withCompression(boolean changed) {
        return new MemberlistSettings(name, advertised, tuning, timings, security, changed, logger);
    }
}
