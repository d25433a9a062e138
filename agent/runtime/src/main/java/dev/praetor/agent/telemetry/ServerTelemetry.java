package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.GaugeFamily;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.RaftStats;
import dev.praetor.consensus.StorageStatus;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.agentless.AgentlessSettings;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.replicas.ReplicaDifference;
import dev.praetor.server.ServerNode;
import dev.praetor.server.agentless.CheckTracker;
import dev.praetor.server.autopilot.AutopilotOverview;
import dev.praetor.server.endpoint.health.Protection;
import dev.praetor.server.peering.PeerStreams;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.config.FindPolicies;
import dev.praetor.state.heartbeat.HeartbeatStateModule;
import dev.praetor.state.peering.PeeringTables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Server, Raft and state store gauges (metrics.md section 2). Used by the collector thread. */
public final class ServerTelemetry implements Runnable {

    private final Pool lan;
    private final ServerNode server;
    private final Gauge leading;
    private final Gauge applied;
    private final Gauge lastIndex;
    private final Gauge peers;
    private final Gauge servers;
    private final Gauge clients;
    private final Gauge tolerance;
    private final Gauge healthy;
    private final Gauge blockingQueries;
    private final Gauge activeSessionTtls;
    private final Metrics metrics;
    private final StateTelemetry state;
    private final MeshExpiryTelemetry meshExpiry;
    private boolean agentlessUsed;
    private long reportedExpiries;
    private boolean policiesUsed;
    private boolean reportsCleanup;
    private boolean heartbeatsUsed;

    /**
     * Registers the gauges.
     *
     * @param lan supplies the members
     */
    public ServerTelemetry(Metrics metrics, String datacenter, Pool lan, ServerNode server) {
        this.metrics = metrics;
        this.lan = lan;
        this.server = server;
        Label label = new Label("datacenter", datacenter);
        leading = metrics.gauge("server.isLeader");
        applied = metrics.gauge("raft.applied_index");
        lastIndex = metrics.gauge("raft.last_index");
        peers = metrics.gauge("raft.peers");
        servers = metrics.gauge("members.servers", label);
        clients = metrics.gauge("members.clients", label);
        tolerance = metrics.gauge("autopilot.failure_tolerance");
        healthy = metrics.gauge("autopilot.healthy");
        blockingQueries = metrics.gauge("rpc.queries_blocking");
        activeSessionTtls = metrics.gauge("session_ttl.active");
        state = new StateTelemetry(metrics, datacenter);
        meshExpiry = new MeshExpiryTelemetry(metrics, server.context());
        metrics.declareServerFamilies();
        metrics.collector(this);
    }

    @Override
    public void run() {
        Consensus log = server.consensus();
        RaftStats stats = log.stats();
        Leadership leadership = log.leadership();
        leading.set(leadership.leading() ? 1 : 0);
        applied.set((double) stats.appliedIndex());
        lastIndex.set((double) stats.lastLogIndex());
        if (leadership.leading()) {
            peers.set(log.members().size());
        }
        List<Member> members = lan.members();
        servers.set(countWithRole(members, Pools.SERVER_ROLE));
        clients.set(countWithRole(members, "node") + collectHeartbeats());
        AutopilotOverview overview = server.serverHealth();
        tolerance.set(overview.failureTolerance());
        healthy.set(overview.healthy() ? 1 : 0);
        blockingQueries.set(server.watches().metrics().waiters());
        activeSessionTtls.set(server.expiringSessions());
        state.collect(log.snapshot(), server.storeUsage());
        collectStorage(log);
        collectCleanup();
        meshExpiry.collect();
        FederationTelemetry.collect(metrics, server.context());
        collectPeerings();
        collectAgentless();
        collectPolicies();
        collectReplicas();
    }

    /** Returns the number of live agents without gossip. These gauges appear with the first such agent. */
    private int collectHeartbeats() {
        int attached = server.heartbeats().attachedAgents();
        List<HeartbeatAgent> rows =
                HeartbeatStateModule.list(server.consensus().snapshot().table(HeartbeatStateModule.AGENTS));
        heartbeatsUsed |= attached > 0 || !rows.isEmpty();
        if (!heartbeatsUsed) {
            return 0;
        }
        metrics.gauge("praetor.heartbeat.attached").set(attached);
        reportMembers(rows, MemberStatus.FAILED);
        reportMembers(rows, MemberStatus.LEFT);
        return reportMembers(rows, MemberStatus.ALIVE);
    }

    private int reportMembers(List<HeartbeatAgent> rows, MemberStatus status) {
        int count = (int)
                rows.stream().filter(row -> row.status() == status.number()).count();
        metrics.gauge("praetor.heartbeat.members", new Label("status", status.text()))
                .set(count);
        return count;
    }

    private void collectStorage(Consensus log) {
        StorageStatus files = log.storage();
        metrics.gauge("praetor.storage.stalled").set(log.disk().isStalled() ? 1 : 0);
        metrics.gauge("praetor.storage.damaged").set(files.phase() == StorageStatus.Phase.WAITING ? 1 : 0);
        metrics.gauge("praetor.storage.catching_up").set(files.phase() == StorageStatus.Phase.CATCHING_UP ? 1 : 0);
        metrics.gauge("praetor.storage.set_aside").set(files.setAside().size());
        metrics.gauge("praetor.storage.snapshot_failing")
                .set(files.snapshotError().isEmpty() ? 0 : 1);
    }

    private void collectReplicas() {
        Map<List<Label>, Double> differing = new HashMap<>();
        for (ReplicaDifference difference : server.replicaReport().differences()) {
            for (String table : difference.tables()) {
                differing.put(List.of(new Label("server", difference.node()), new Label("table", table)), 1.0);
            }
        }
        metrics.gaugeFamily("praetor.replica.differs").replace(differing);
    }

    /** These gauges appear once a service has a policy. */
    private void collectPolicies() {
        StateSnapshot snapshot = server.consensus().snapshot();
        policiesUsed = policiesUsed || FindPolicies.anyIn(snapshot);
        if (policiesUsed) {
            metrics.gauge("praetor.health.flapping").set((double) server.flappingChecks());
            metrics.gauge("praetor.health.protected").set((double) Protection.countServices(snapshot));
        }
    }

    /** Reports nothing until the feature is configured or has checks. */
    private void collectAgentless() {
        AgentlessSettings settings = server.agentless().settings();
        CheckTracker tracker = server.agentless().tracker();
        long expired = tracker.expired();
        agentlessUsed |= settings.agentApi() || settings.externalNodes() || tracker.size() > 0;
        if (agentlessUsed) {
            metrics.gauge("praetor.agentless.checks").set(tracker.size());
        }
        if (expired > reportedExpiries) {
            metrics.counter("praetor.agentless.expired").increment(expired - reportedExpiries);
            reportedExpiries = expired;
        }
    }

    /** Only the leader has streams. */
    private void collectPeerings() {
        PeerStreams streams = server.peering().leader().current();
        GaugeFamily broken = metrics.gaugeFamily("praetor.peering.broken");
        if (streams == null) {
            broken.replace(Map.of());
            return;
        }
        Map<List<Label>, Double> brokenPeers = new HashMap<>();
        for (Peering stored : PeeringTables.all(server.consensus().snapshot())) {
            Peering peering = streams.withStatus(stored);
            Label[] labels = {new Label("peer_name", peering.name()), new Label("peer_id", peering.id())};
            List<String> exported = peering.streamStatus().exportedServices();
            metrics.gauge("peering.exported_services", labels).set(exported == null ? 0 : exported.size());
            metrics.gauge("peering.healthy", labels).set(peering.state().equals(Peering.ACTIVE) ? 1 : 0);
            if (peering.state().equals(Peering.FAILING) || peering.state().equals(Peering.TERMINATED)) {
                brokenPeers.put(List.of(labels), 1.0);
            }
        }
        broken.replace(brokenPeers);
    }

    /** The gauge appears once cleanup has been enabled, and returns to 0 if a reload disables it. */
    private void collectCleanup() {
        reportsCleanup |= server.cleanup().enabled();
        if (reportsCleanup) {
            metrics.gauge("praetor.cleanup.paused").set(server.cleanup().paused() ? 1 : 0);
        }
    }

    private static double countWithRole(List<Member> members, String role) {
        return (double) members.stream()
                .filter(member -> member.status() == MemberStatus.ALIVE
                        && member.tag("role").equals(role))
                .count();
    }
}
