package dev.praetor.server;

import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.Leadership;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.catalog.Node;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.SnapshotRpcHandler;
import dev.praetor.server.admission.CheckedConsensus;
import dev.praetor.server.admission.QuotaConsensus;
import dev.praetor.server.admission.StoreQuota;
import dev.praetor.server.admission.StoreUsage;
import dev.praetor.server.autopilot.AutopilotOverview;
import dev.praetor.server.backup.BackupModule;
import dev.praetor.server.ca.CaTools;
import dev.praetor.server.ca.MeshCa;
import dev.praetor.server.cleanup.CleanupModule;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.clustersettings.SettingsModule;
import dev.praetor.server.dispatch.AclChanges;
import dev.praetor.server.dispatch.Services;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.agentless.AgentlessModule;
import dev.praetor.server.endpoint.join.JoinModule;
import dev.praetor.server.endpoint.migration.MigrationEndpoints;
import dev.praetor.server.endpoint.peering.PeeringModule;
import dev.praetor.server.events.PoolBroadcast;
import dev.praetor.server.feature.FeatureGate;
import dev.praetor.server.feature.FeatureSource;
import dev.praetor.server.feature.RpcFeatureSource;
import dev.praetor.server.flap.FlapDamper;
import dev.praetor.server.journal.JournalService;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.leader.LeaderTasks;
import dev.praetor.server.leader.StateReplacement;
import dev.praetor.server.members.PraetorServersOnly;
import dev.praetor.server.members.ServerRule;
import dev.praetor.server.members.ServerTags;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.LogObserver;
import dev.praetor.server.module.Relay;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.phase.PhaseGate;
import dev.praetor.server.probe.ProbeModule;
import dev.praetor.server.replication.Replication;
import dev.praetor.server.route.CallObserver;
import dev.praetor.server.route.RpcCalls;
import dev.praetor.server.route.StreamAdmission;
import dev.praetor.server.route.WriteOrigins;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.snapshot.SnapshotConnections;
import dev.praetor.server.wan.DatacenterRoutes;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.machine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Wires together the core of a server and its modules. The objects it exposes are thread-safe. */
public final class ServerNode implements AutoCloseable {

    /**
     * Offset between a new cluster's indexes and its log indexes. A new Consul leader writes about this many entries
     * before the first client write, so neither clients nor recorded transcripts ever see a single-digit index.
     */
    private static final long FIRST_INDEX_OFFSET = 10;

    private final CheckedConsensus consensus;
    private final StoreQuota quota;
    private final FlapDamper damper;
    private final Watches watches;
    private final ServerModules builtIn;
    private final RequestRouting routing;
    private final Registrations registrations;
    private final Router router;
    private final MeshCa meshCa;
    private final SnapshotService snapshots;
    private final CallHandler calls;
    private final WriteOrigins origins;
    private final StreamAdmission admission;
    private final Runnable stopExecutors;

    private ServerNode(
            ServerSettings settings,
            ServerTools tools,
            ConsensusFactory factory,
            ServerRelease release,
            Runnable stopExecutors) {
        this.stopExecutors = stopExecutors;
        watches = new Watches(
                tools.clock(),
                tools.timers(),
                tools.watchExecutor(),
                tools.readExecutor(),
                settings.watches(),
                tools.random());
        builtIn = new ServerModules(settings, tools);
        Relay relay = release.relay();
        List<ServerModule> modules = new ArrayList<>(builtIn.list(relay != null));
        if (relay != null) {
            modules.add(relay);
        }

        // Modules come first, so that their state, such as a lock delay, is current when a watch fires.
        CommitListeners listeners = new CommitListeners();
        modules.forEach(module -> module.addListeners(listeners));
        release.extraModules().forEach(module -> module.addListeners(listeners));
        StateReplacement replacement = new StateReplacement();
        AclChanges aclChanges = new AclChanges(tools.watchExecutor());
        listeners.add("leader", (_, _) -> {}, _ -> replacement.onReplaced());
        listeners.add("heap", new StateMemory());
        listeners.add("watches", watches);
        listeners.add("acl_changes", (_, changes) -> aclChanges.committed(changes), _ -> aclChanges.replaced());
        listeners.add("raft_metrics", new CommitMetrics(tools.logObserver()));
        StateMachine machine = new StateMachine(FIRST_INDEX_OFFSET, failure -> Tasks.failed("fsm_apply", failure));
        Consensus raft = builtIn.history.startStamping(
                () -> factory.start(machine, listeners), settings.nodeName(), tools.clock());
        NodeNames nodeNames = new NodeNames(raft, tools.pools().lan(), settings.nodeId(), settings.nodeName());
        FeatureGate gate = new FeatureGate(
                settings.nodeId(),
                release.features(),
                raft,
                peerFeatures(tools.links()),
                nodeNames,
                tools.clock(),
                tools.leaderExecutor());
        quota = new StoreQuota(raft, tools.pools().lan(), settings.nodeName(), tools.clock());
        PhaseGate phase = new PhaseGate(gate.consensus(), relay != null);
        damper = new FlapDamper(
                relay == null ? phase : relay.consensus(phase),
                machine.schema(),
                tools.clock(),
                tools.timers(),
                tools.watchExecutor());
        consensus = new CheckedConsensus(new QuotaConsensus(damper, machine.schema(), quota), tools.watchExecutor());
        watches.attach(consensus);

        Replication replication = new Replication(
                settings.primary(),
                settings.acl(),
                consensus,
                tools.clock(),
                tools.timers(),
                tools.leaderExecutor(),
                tools.leaderObserver());
        routing = new RequestRouting(settings, tools, consensus, replication, phase, relay);
        aclChanges.attach(routing.guard());
        meshCa = new MeshCa(new CaTools(
                settings,
                consensus,
                replication.primary(),
                tools.clock(),
                tools.expiry(),
                tools.timers(),
                tools.readExecutor()));
        ServerContext context = new ServerContext(
                settings,
                tools,
                consensus,
                watches,
                new Proposals(consensus),
                routing.tokens(),
                routing.datacenters().calls(),
                replication,
                gate,
                new PoolBroadcast(tools.pools().lan()),
                nodeNames,
                meshCa,
                quota,
                () -> builtIn.agentless.isNameReserved(raft.snapshot()));
        LeaderTasks leaderTasks = new LeaderTasks(tools.leaderExecutor(), tools.timers(), nodeNames, phase::runsTasks);
        leaderTasks.add("flap_damping", _ -> damper.leaderTask());
        registrations = new Registrations(leaderTasks);
        modules.forEach(module -> module.register(registrations, context));
        registrations.requireDeclaredMethods();
        release.extraModules().forEach(module -> module.register(registrations, context));
        replacement.attach(leaderTasks);

        Services services = registrations.services();
        Router localRouter = routing.createRouter(services, gate, watches.applied());
        router = relay == null ? localRouter : relay.router(localRouter);
        meshCa.attach(router);
        origins = WriteOrigins.of(tools.pools().lan(), tools.pools().wan());
        CallHandler localCalls = new RpcCalls(services, localRouter, origins);
        calls = relay == null ? localCalls : relay.calls(localCalls);
        snapshots = routing.createSnapshotService(watches.metaSource());
        admission = routing.createStreamAdmission();
        if (relay != null) {
            relay.start(leaderTasks);
        }
        registrations.start();
        consensus.onLeadership(leaderTasks::leadership);
        consensus.onLeadership(this::onLeadership);
    }

    private static FeatureSource peerFeatures(@Nullable ServerLinks links) {
        return links == null ? FeatureSource.NO_PEERS : new RpcFeatureSource(links.calls(), links.servers()::server);
    }

    /**
     * Starts a server on its own threads. There may be no leader yet when this returns.
     *
     * @param timers driven by the clock; must outlive the server
     * @param pools the gossip pools; must outlive the server
     * @param log receives Raft metrics
     * @param tasks receives the timings of leader tasks
     * @param links connections to other servers; {@code null} for a standalone server
     * @param fatal called on an unrecoverable error such as a full disk; the process must then exit
     * @throws dev.praetor.consensus.ConsensusStartException if the data on disk is unusable; the data is left unchanged
     */
    public static ServerNode start(
            ServerSettings settings,
            Clock clock,
            Timers timers,
            Pools pools,
            LogObserver log,
            LeaderObserver tasks,
            @Nullable ServerLinks links,
            FatalErrorHandler fatal) {
        return start(settings, clock, timers, pools, log, tasks, links, fatal, ServerRelease.CURRENT);
    }

    /** Starts a server on its own threads, with the modules and relay of a release. */
    public static ServerNode start(
            ServerSettings settings,
            Clock clock,
            Timers timers,
            Pools pools,
            LogObserver log,
            LeaderObserver tasks,
            @Nullable ServerLinks links,
            FatalErrorHandler fatal,
            ServerRelease release) {
        ServerRule rule = links == null ? ServerRule.ALL : new PraetorServersOnly(pools, settings.datacenter());
        if (release.relay() != null) {
            rule = release.relay().serverRule();
        }
        ServerExecutors tools = new ServerExecutors(clock, timers, pools, rule, log, tasks, links);
        try {
            return new ServerNode(
                    settings,
                    tools.tools(),
                    ConsensusFactories.of(settings, tools.tools(), fatal),
                    release,
                    tools::close);
        } catch (RuntimeException failure) {
            tools.close();
            throw failure;
        }
    }

    /** Starts a standalone server on its own threads, with the system clock and no network. */
    public static ServerNode start(ServerSettings settings, Timers timers, FatalErrorHandler fatal) {
        return start(
                settings,
                Clock.SYSTEM,
                timers,
                ServerTags.standalone(settings),
                LogObserver.NONE,
                LeaderObserver.NONE,
                null,
                fatal);
    }

    /** Starts a server with the caller's tools and consensus factory. The caller stops the tools. */
    public static ServerNode start(ServerSettings settings, ServerTools tools, ConsensusFactory factory) {
        return start(settings, tools, factory, ServerRelease.CURRENT);
    }

    /** Like {@link #start(ServerSettings, ServerTools, ConsensusFactory)}, but runs another release. */
    public static ServerNode start(
            ServerSettings settings, ServerTools tools, ConsensusFactory factory, ServerRelease release) {
        return new ServerNode(settings, tools, factory, release, () -> {});
    }

    private void onLeadership(Leadership leadership) {
        routing.onLeadership(leadership);
        if (!leadership.leading()) {
            watches.stepDown();
        }
    }

    /** Returns the router that sends RPCs to this server or another. */
    public Router router() {
        return router;
    }

    /** Sets the observer that measures all later RPCs. */
    public void observeCalls(CallObserver observer) {
        routing.observeCalls(observer);
    }

    /** Returns the routes to other datacenters. */
    public DatacenterRoutes datacenters() {
        return routing.datacenters();
    }

    /** Returns the service that saves and restores snapshots. */
    public SnapshotService snapshots() {
        return snapshots;
    }

    public BackupModule backups() {
        return builtIn.backups;
    }

    public SettingsModule clusterSettings() {
        return builtIn.clusterSettings;
    }

    /** Returns the handler for snapshot connections on the server port. */
    public SnapshotRpcHandler snapshotHandler() {
        return new SnapshotConnections(snapshots, origins);
    }

    /** Returns the handler for RPCs on the server port. */
    public CallHandler calls() {
        return calls;
    }

    /** Returns the token resolver for requests that the enclosing agent handles itself. */
    public TokenResolver tokenResolver() {
        return routing.tokens();
    }

    /** Returns the admission check for change streams. */
    public StreamAdmission admission() {
        return admission;
    }

    /** Returns the Raft node, for metrics. */
    public CheckedConsensus consensus() {
        return consensus;
    }

    /** Returns the size and quota of the state, for metrics. */
    public StoreUsage storeUsage() {
        return quota.usage();
    }

    /** Returns the watch engine, for change streams and metrics. */
    public Watches watches() {
        return watches;
    }

    public JournalService history() {
        return builtIn.history.journalService();
    }

    public AgentlessModule agentless() {
        return builtIn.agentless;
    }

    public ProbeModule probes() {
        return builtIn.probes;
    }

    public PeeringModule peering() {
        return builtIn.peering;
    }

    public MigrationEndpoints migrationEndpoints() {
        return builtIn.migrationEndpoints;
    }

    public JoinModule join() {
        return builtIn.join;
    }

    public CleanupModule cleanup() {
        return builtIn.cleanup;
    }

    /** Returns the mesh CA. */
    public MeshCa meshCa() {
        return meshCa;
    }

    /** Returns the health of the servers, for metrics. */
    public AutopilotOverview serverHealth() {
        return builtIn.operator.autopilot().overview();
    }

    /** Returns a node's tagged addresses from the catalog, such as {@code wan}. Empty if it has none. */
    public Map<String, String> addresses(String nodeName) {
        Node node = CatalogReads.node(consensus.snapshot(), nodeName);
        Map<String, String> addresses = node == null ? null : node.taggedAddresses();
        return addresses == null ? Map.of() : addresses;
    }

    /** Registers a listener that receives server health every few seconds and on changes. It must not block. */
    public void onServerHealth(Consumer<AutopilotOverview> listener) {
        builtIn.operator.autopilot().onPoll(listener);
    }

    /** Returns the number of session TTLs this server is tracking, or 0 if it is not the leader. */
    public int expiringSessions() {
        return builtIn.sessions.expiringSessions();
    }

    /** Returns the number of checks that flap damping holds critical, or 0 if this server is not the leader. */
    public long flappingChecks() {
        return damper.heldChecks();
    }

    /** Stops the server and blocks until its files are closed. Idempotent. */
    @Override
    public void close() {
        routing.close();
        registrations.stop(consensus);
        stopExecutors.run();
    }
}
