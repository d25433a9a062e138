package dev.praetor.agent.cluster;

import dev.praetor.agent.config.GossipConfig;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.gossip.AdmissionRule;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.codec.Keyring;
import dev.praetor.gossip.codec.KeyringException;
import dev.praetor.gossip.serf.KeyringSetup;
import dev.praetor.gossip.serf.PoolSettings;
import dev.praetor.gossip.serf.SerfPools;
import dev.praetor.gossip.serf.SerfSettings;
import dev.praetor.gossip.serf.SerfTimings;
import dev.praetor.gossip.swim.MemberlistSettings;
import dev.praetor.gossip.swim.PoolTimings;
import dev.praetor.gossip.transport.Tunnel;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings for opening one gossip pool.
 *
 * @param role {@code server} or {@code client}, for logger names
 * @param network {@code lan} or {@code wan}
 * @param name this member's name
 * @param bind the listen address
 * @param advertised the address advertised to other members
 * @param file the path of its files without the extension, or {@code null}
 * @param keyringCopy an enrolled agent's copy of its keys, or {@code null}
 */
record PoolOptions(
        String role,
        String network,
        String name,
        InetSocketAddress bind,
        InetSocketAddress advertised,
        GossipConfig gossip,
        GossipConfig.Pool pool,
        PoolTimings timings,
        @Nullable Path file,
        @Nullable Path keyringCopy) {

    private static final String MEMBERLIST =
            "Failed to create memberlist: Could not set up network transport: failed to obtain an address: ";

    /**
     * @throws IOException with Consul's message
     */
    Pool open(Map<String, String> tags, AdmissionRule rule, PoolListener listener, Metrics metrics) throws IOException {
        return open(tags, rule, null, listener, metrics);
    }

    /** Opens a pool that reaches other datacenters through a tunnel, if there is one. */
    Pool open(
            Map<String, String> tags,
            AdmissionRule rule,
            @Nullable Tunnel tunnel,
            PoolListener listener,
            Metrics metrics)
            throws IOException {
        String logger = "agent." + role + ".serf." + network;
        Path keys = gossip.keyringFiles() ? sibling(".keyring") : null;
        SerfSettings serf = new SerfSettings(
                name,
                tags,
                pool.tuning(),
                SerfTimings.DEFAULT.withReconnectTimeout(pool.reconnectTimeout()),
                logger,
                false,
                gossip.rejoinAfterLeave(),
                sibling(".snapshot"),
                keys,
                rule);
        MemberlistSettings memberlist = new MemberlistSettings(
                name,
                advertised,
                pool.tuning(),
                timings,
                new MemberlistSettings.Security(gossip.verifyIncoming(), gossip.verifyOutgoing(), pool.allowed()),
                true,
                "agent." + role + ".memberlist." + network);
        try {
            return SerfPools.open(
                    new PoolSettings(network, bind, memberlist, serf, keyring(keys)), tunnel, listener, metrics);
        } catch (IOException cause) {
            String poolName =
                    role.equals("server") ? network.toUpperCase(Locale.ROOT) + " Serf: " : network + " serf: ";
            // Consul binds the WAN ports itself but lets memberlist bind the LAN ports, so the messages differ.
            String memberlistPrefix = cause instanceof BindException && network.equals("lan") ? MEMBERLIST : "";
            throw new IOException("Failed to start " + poolName + memberlistPrefix + cause.getMessage(), cause);
        }
    }

    private @Nullable Keyring keyring(@Nullable Path file) throws IOException {
        try {
            String poolName = network.toUpperCase(Locale.ROOT);
            Logger log = LoggerFactory.getLogger("agent");
            return keyringCopy == null
                    ? KeyringSetup.of(gossip.encrypt(), file, poolName, log)
                    : KeyringSetup.withCopy(keyringCopy, gossip.encrypt(), file, poolName, log);
        } catch (KeyringException e) {
            throw new IOException("Failed to configure keyring: " + e.getMessage(), e);
        }
    }

    private @Nullable Path sibling(String suffix) {
        return file == null ? null : file.resolveSibling(file.getFileName() + suffix);
    }
}
