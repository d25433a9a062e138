package dev.praetor.agent;

import dev.praetor.agent.aws.IdentitySigner;
import dev.praetor.agent.config.ConnectConfig;
import dev.praetor.agent.config.HistoryConfig;
import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.IgnoredKeys;
import dev.praetor.agent.config.key.RpcKeys;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.agent.join.FirstStart;
import dev.praetor.agent.tls.CertificateExpiryMonitor;
import dev.praetor.base.Version;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.protocol.settings.Enrollment;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.settings.ServerTimings;
import dev.praetor.server.watch.WatchSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Builds the server settings from the configuration. Pure. */
final class ServerSettingsFactory {

    private static final Duration DEV_COORDINATE_PERIOD = Duration.ofMillis(100);

    private ServerSettingsFactory() {}

    /**
     * @param current the current configuration, replaced on reload
     * @param resolverWrapper adds this agent's own tokens to the server's token resolver
     * @param replicationToken supplies the token for replication from the primary datacenter; called for each request
     */
    static ServerSettings from(
            RuntimeConfig config,
            String nodeId,
            Supplier<RuntimeConfig> current,
            UnaryOperator<TokenResolver> resolverWrapper,
            Supplier<String> replicationToken,
            Enrollment enrollment) {
        NetworkConfig network = config.network();
        return new ServerSettings(
                config.node().datacenter(),
                new PrimarySettings(
                        config.node().datacenter(),
                        config.node().primaryDatacenter(),
                        config.get(AclKeys.ENABLE_TOKEN_REPLICATION),
                        replicationToken,
                        config.remoteAcls().ttls()),
                config.node().name(),
                nodeId,
                network.advertise(),
                network.ports().server(),
                network.ports().grpc(),
                network.ports().grpcTls(),
                Version.RELEASE,
                config.node().devMode() ? null : config.node().dataDirectory(),
                config.node().bootstrap() || config.node().devMode(),
                config.node().bootstrapExpect(),
                config.get(ServerKeys.RAFT_MULTIPLIER),
                snapshots(config),
                autopilot(config.settings()),
                acl(config, resolverWrapper),
                new ServerTimings(
                        config.get(RpcKeys.HOLD_TIMEOUT),
                        () -> current.get().get(RpcKeys.CLIENT_TIMEOUT),
                        config.get(ServerKeys.SESSION_TTL_MIN),
                        ServerTimings.DEFAULT.reconcile(),
                        ServerTimings.DEFAULT.tombstoneTtl(),
                        ServerTimings.DEFAULT.tombstoneGranularity(),
                        config.node().devMode() ? DEV_COORDINATE_PERIOD : ServerTimings.DEFAULT.coordinatePeriod(),
                        CertificateExpiryMonitor.thresholds(config),
                        config.get(ServerKeys.REPLICA_CHECK_INTERVAL)),
                new WatchSettings(
                        config.queryTimes(),
                        WatchSettings.DEFAULT.encodedBytes(),
                        WatchSettings.DEFAULT.idleViews(),
                        WatchSettings.DEFAULT.idleSweep()),
                // Secondary datacenters replicate config entries from the primary.
                config.node().primaryDatacenter().equals(config.node().datacenter())
                        ? config.bootstrapEntries()
                        : List.of(),
                ConnectConfig.of(config.settings()).withEnrollment(enrollment).withAwsSigner(new IdentitySigner()),
                HistoryConfig.of(config.settings()));
    }

    private static AclSettings acl(RuntimeConfig config, UnaryOperator<TokenResolver> resolverWrapper) {
        return new AclSettings(
                config.get(AclKeys.ENABLED),
                config.allowsByDefault(),
                config.get(AclKeys.DOWN_POLICY),
                config.get(AclKeys.ENABLE_KEY_LIST_POLICY),
                config.get(AclKeys.INITIAL_MANAGEMENT_TOKEN),
                resolverWrapper,
                AclSettings.OFF.minTokenTtl(),
                FirstStart.managementToken(config));
    }

    static ServerSettings.Snapshots snapshots(RuntimeConfig config) {
        // The log keeps the entries since the previous snapshot, so a higher threshold retains more entries.
        long threshold =
                Math.max(config.get(ServerKeys.RAFT_SNAPSHOT_THRESHOLD), config.get(ServerKeys.RAFT_TRAILING_LOGS));
        return new ServerSettings.Snapshots(threshold, config.get(ServerKeys.RAFT_SNAPSHOT_INTERVAL));
    }

    private static AutopilotConfig autopilot(Settings settings) {
        return new AutopilotConfig(
                settings.get(ServerKeys.CLEANUP_DEAD_SERVERS),
                settings.get(ServerKeys.LAST_CONTACT_THRESHOLD),
                settings.get(ServerKeys.MAX_TRAILING_LOGS),
                settings.get(ServerKeys.MIN_QUORUM),
                settings.get(ServerKeys.SERVER_STABILIZATION_TIME),
                settings.get(ServerKeys.REDUNDANCY_ZONE_TAG),
                settings.get(IgnoredKeys.DISABLE_UPGRADE_MIGRATION),
                settings.get(IgnoredKeys.UPGRADE_VERSION_TAG),
                AutopilotConfig.DEFAULT.raftIndex());
    }
}
