package dev.praetor.agent.cluster;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.base.go.GoAddress;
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
import dev.praetor.gossip.swim.AllowedNetworks;
import dev.praetor.gossip.swim.GossipTuning;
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
 * Opens one gossip pool with its configured settings.
 *
 * @param isLan whether this is the LAN pool, as opposed to the WAN pool
 */
record PoolOptions(RuntimeConfig config, boolean isLan) {

    private static final String MEMBERLIST =
            "Failed to create memberlist: Could not set up network transport: failed to obtain an address: ";

    static PoolOptions lan(RuntimeConfig config) {
        return new PoolOptions(config, true);
    }

    static PoolOptions wan(RuntimeConfig config) {
        return new PoolOptions(config, false);
    }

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
        String role = config.node().role();
        String network = isLan ? "lan" : "wan";
        String name = config.node().name() + (isLan ? "" : "." + config.node().datacenter());
        NetworkConfig addresses = config.network();
        int port = isLan ? addresses.ports().serfLan() : addresses.ports().serfWan();
        InetSocketAddress bind = address(isLan ? addresses.serfLan() : addresses.serfWan(), port);
        GossipTuning tuning = tuning(isLan ? GossipKeys.LAN : GossipKeys.WAN);
        Path keys = config.get(GossipKeys.DISABLE_KEYRING_FILE) ? null : file(".keyring");
        SerfSettings serf = new SerfSettings(
                name,
                tags,
                tuning,
                SerfTimings.DEFAULT.withReconnectTimeout(
                        config.get(isLan ? GossipKeys.RECONNECT_TIMEOUT : GossipKeys.RECONNECT_TIMEOUT_WAN)),
                "agent." + role + ".serf." + network,
                false,
                config.settings()
                        .getOrDefault(
                                GossipKeys.REJOIN_AFTER_LEAVE, config.settings().has(EnrollmentKeys.DIRECTORY)),
                file(".snapshot"),
                keys,
                rule);
        MemberlistSettings memberlist = new MemberlistSettings(
                name,
                address(isLan ? addresses.advertise() : addresses.advertiseWan(), port),
                tuning,
                isLan ? PoolTimings.LAN : PoolTimings.WAN,
                new MemberlistSettings.Security(
                        config.get(GossipKeys.ENCRYPT_VERIFY_INCOMING),
                        config.get(GossipKeys.ENCRYPT_VERIFY_OUTGOING),
                        AllowedNetworks.of(config.get(
                                isLan ? GossipKeys.SERF_LAN_ALLOWED_CIDRS : GossipKeys.SERF_WAN_ALLOWED_CIDRS))),
                true,
                "agent." + role + ".memberlist." + network);
        try {
            return SerfPools.open(
                    new PoolSettings(network, bind, memberlist, serf, keyring(keys)), tunnel, listener, metrics);
        } catch (IOException cause) {
            String poolName =
                    role.equals("server") ? network.toUpperCase(Locale.ROOT) + " Serf: " : network + " serf: ";
            // Consul binds the WAN ports itself but lets memberlist bind the LAN ports, so the messages differ.
            String memberlistPrefix = cause instanceof BindException && isLan ? MEMBERLIST : "";
            throw new IOException("Failed to start " + poolName + memberlistPrefix + cause.getMessage(), cause);
        }
    }

    private @Nullable Keyring keyring(@Nullable Path file) throws IOException {
        try {
            String poolName = isLan ? "LAN" : "WAN";
            String key = config.get(GossipKeys.ENCRYPT);
            Path keyringCopy = GossipPools.keyringCopy(config);
            Logger log = LoggerFactory.getLogger("agent");
            return keyringCopy == null
                    ? KeyringSetup.of(key, file, poolName, log)
                    : KeyringSetup.withCopy(keyringCopy, key, file, poolName, log);
        } catch (KeyringException e) {
            throw new IOException("Failed to configure keyring: " + e.getMessage(), e);
        }
    }

    private GossipTuning tuning(GossipKeys.Tuning pool) {
        return new GossipTuning(
                config.get(pool.gossipInterval),
                config.get(pool.gossipNodes),
                config.get(pool.retransmitMultiplier),
                config.get(pool.probeInterval),
                config.get(pool.probeTimeout),
                config.get(pool.suspicionMultiplier));
    }

    private static InetSocketAddress address(String literal, int port) {
        return new InetSocketAddress(GoAddress.of(literal), port);
    }

    /** Returns the pool's file with an extension, or {@code null} if nothing is persisted. */
    private @Nullable Path file(String extension) {
        Path directory = config.node().dataDirectory();
        return directory == null || config.node().devMode()
                ? null
                : directory.resolve("serf").resolve((isLan ? "local" : "remote") + extension);
    }
}
