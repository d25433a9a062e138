package dev.praetor.agent.config;

import dev.praetor.gossip.swim.AllowedNetworks;
import dev.praetor.gossip.swim.GossipTuning;
import java.time.Duration;
import java.util.List;

/**
 * Gossip settings for member discovery and failure detection (config.md sections 2, 4 and 6).
 *
 * @param encrypt the Base64 gossip key, or empty
 * @param verifyIncoming whether to reject unencrypted messages when a key is set
 * @param verifyOutgoing whether to encrypt all messages when a key is set
 * @param keyringFiles whether to persist keys in the data directory
 * @param rejoinAfterLeave whether an agent that left rejoins known members on restart
 * @param primaryGateways the mesh gateways through which a secondary datacenter joins, with templates expanded
 */
public record GossipConfig(
        Pool lan,
        Pool wan,
        String encrypt,
        boolean verifyIncoming,
        boolean verifyOutgoing,
        boolean keyringFiles,
        boolean rejoinAfterLeave,
        List<String> primaryGateways) {

    /**
     * The settings of one pool.
     *
     * @param reconnectTimeout how long a failed member is retained; zero for 72 h
     * @param allowed the networks that members may join from; empty for all
     * @param join the {@code host[:port]} addresses to join at startup, with templates expanded
     * @param joinInterval the delay between attempts
     * @param joinAttempts the number of retries before the process exits; 0 for no limit
     */
    public record Pool(
            GossipTuning tuning,
            Duration reconnectTimeout,
            AllowedNetworks allowed,
            List<String> join,
            Duration joinInterval,
            int joinAttempts) {}
}
