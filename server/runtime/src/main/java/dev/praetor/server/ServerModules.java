package dev.praetor.server;

import dev.praetor.server.admission.PrefixLedger;
import dev.praetor.server.backup.BackupModule;
import dev.praetor.server.cleanup.CleanupModule;
import dev.praetor.server.clock.ClockModule;
import dev.praetor.server.clustersettings.SettingsModule;
import dev.praetor.server.endpoint.acl.AclModule;
import dev.praetor.server.endpoint.agentless.AgentlessModule;
import dev.praetor.server.endpoint.ca.CaModule;
import dev.praetor.server.endpoint.candidate.CandidateModule;
import dev.praetor.server.endpoint.catalog.CatalogModule;
import dev.praetor.server.endpoint.config.ConfigModule;
import dev.praetor.server.endpoint.coordinate.CoordinateModule;
import dev.praetor.server.endpoint.enroll.EnrollmentModule;
import dev.praetor.server.endpoint.event.EventModule;
import dev.praetor.server.endpoint.federation.FederationModule;
import dev.praetor.server.endpoint.follow.FollowModule;
import dev.praetor.server.endpoint.gateway.GatewayModule;
import dev.praetor.server.endpoint.health.HealthModule;
import dev.praetor.server.endpoint.history.DeletionBackup;
import dev.praetor.server.endpoint.history.HistoryModule;
import dev.praetor.server.endpoint.intention.IntentionModule;
import dev.praetor.server.endpoint.internal.InternalModule;
import dev.praetor.server.endpoint.join.JoinModule;
import dev.praetor.server.endpoint.keyring.KeyringModule;
import dev.praetor.server.endpoint.kv.KvModule;
import dev.praetor.server.endpoint.maintenance.MaintenanceModule;
import dev.praetor.server.endpoint.maintenance.MaintenanceOrders;
import dev.praetor.server.endpoint.mesh.SidecarModule;
import dev.praetor.server.endpoint.migration.MigrationEndpoints;
import dev.praetor.server.endpoint.operator.OperatorModule;
import dev.praetor.server.endpoint.peering.PeeringModule;
import dev.praetor.server.endpoint.praetor.PraetorModule;
import dev.praetor.server.endpoint.query.QueryModule;
import dev.praetor.server.endpoint.removal.RemovalModule;
import dev.praetor.server.endpoint.report.ReportModule;
import dev.praetor.server.endpoint.session.SessionModule;
import dev.praetor.server.endpoint.status.StatusModule;
import dev.praetor.server.endpoint.txn.TxnModule;
import dev.praetor.server.heartbeat.HeartbeatModule;
import dev.praetor.server.leader.StaleRestore;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.probe.ProbeModule;
import dev.praetor.server.recovery.RecoveryModule;
import dev.praetor.server.replicas.ReplicaModule;
import dev.praetor.server.restart.RestartModule;
import dev.praetor.server.restart.RestartWindows;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.suspicion.SuspicionModule;
import java.nio.file.Path;
import java.util.List;

/** The built-in features of a server. Those that {@link ServerNode} exposes are fields. */
final class ServerModules {

    final OperatorModule operator = new OperatorModule();
    final SettingsModule clusterSettings = new SettingsModule();
    final CleanupModule cleanup;
    final BackupModule backups = new BackupModule();
    final AgentlessModule agentless = new AgentlessModule();
    final PrefixLedger prefixes = new PrefixLedger();
    final SessionModule sessions;
    final HeartbeatModule heartbeats;
    final HistoryModule history;
    final ProbeModule probes;
    final PeeringModule peering;
    final ReplicaModule replicas;

    /** All modules, in the order in which their leader tasks start. */
    final List<ServerModule> all;

    ServerModules(ServerSettings settings, ServerTools tools, ServerExtensions extensions) {
        RestartWindows restarts = new RestartWindows(tools.clock());
        cleanup = new CleanupModule(restarts::covers);
        sessions = new SessionModule(tools.clock(), tools.timers());
        heartbeats = new HeartbeatModule(settings.datacenter(), tools);
        history = new HistoryModule(settings, tools);
        DeletionBackup deletionBackup =
                new DeletionBackup(history.journal(), settings.history().enabled());
        SuspicionModule suspicions = new SuspicionModule(restarts::covers);
        probes = new ProbeModule(agentless, suspicions, tools.clock(), tools.timers(), tools.random());
        peering = new PeeringModule(extensions.peeringEnabled(), extensions.peerStreams());
        replicas = new ReplicaModule(tools);
        GatewayModule gateways = new GatewayModule();
        Path raftDirectory = ConsensusFactories.directory(settings);
        MaintenanceOrders maintenance = new MaintenanceOrders(tools.timers());
        all = List.of(
                new FeatureModule(),
                clusterSettings,
                new ClockModule(tools.expiry()),
                new EventModule(),
                (registry, context) -> registry.raftTask("stale_restore", _ -> new StaleRestore(context.consensus())),
                new AclModule(),
                new ConfigModule(gateways::statusWritten, extensions.proxyImpact()),
                new RemovalModule(),
                new MaintenanceModule(maintenance, probes::ageOf),
                new ReportModule(),
                new CandidateModule(),
                new KvModule(sessions.lockDelays(), deletionBackup::on),
                sessions,
                operator,
                heartbeats,
                cleanup,
                new RestartModule(restarts),
                new MembershipModule(operator, cleanup, restarts),
                (registry, context) -> context.replication().forEachLeaderTask(registry::leaderTask),
                backups,
                new CaModule(),
                suspicions,
                new CatalogModule(maintenance, suspicions::holds),
                agentless,
                probes,
                new CoordinateModule(),
                new EnrollmentModule(),
                new FederationModule(),
                new FollowModule(history.journal()),
                new HealthModule(),
                history,
                new IntentionModule(),
                new InternalModule(),
                new JoinModule(),
                new KeyringModule(),
                new MigrationEndpoints(extensions.migration()),
                peering,
                new PraetorModule(tools.clock(), tools.timers(), raftDirectory, agentless, probes::serverOf),
                new QueryModule(),
                new RecoveryModule(
                        raftDirectory,
                        backups,
                        clusterSettings,
                        replicas::report,
                        history.journalService(),
                        prefixes,
                        extensions.relay() != null),
                replicas,
                new SidecarModule(),
                gateways,
                new StatusModule(),
                new TxnModule(sessions.lockDelays(), deletionBackup::on));
    }
}
