package dev.praetor.server;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.jraft.storage.DirectoryLock;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.kv.KeyRule;
import dev.praetor.model.replicas.ReplicaReport;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.SnapshotRpcHandler;
import dev.praetor.server.admission.CheckedConsensus;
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
import dev.praetor.server.endpoint.history.HistoryModule;
import dev.praetor.server.endpoint.peering.PeeringModule;
import dev.praetor.server.events.PoolBroadcast;
import dev.praetor.server.failing.FailingEntries;
import dev.praetor.server.heartbeat.HeartbeatModule;
import dev.praetor.server.journal.JournalService;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.leader.LeaderTasks;
import dev.praetor.server.members.PraetorServersOnly;
import dev.praetor.server.members.ServerRule;
import dev.praetor.server.members.ServerTags;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.LogObserver;
import dev.praetor.server.module.Relay;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.probe.ProbeModule;
import dev.praetor.server.route.PeerCalls;
import dev.praetor.server.route.RpcCalls;
import dev.praetor.server.route.StreamAdmission;
import dev.praetor.server.route.WriteOrigins;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.snapshot.SnapshotConnections;
import dev.praetor.server.wan.DatacenterRoutes;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.machine.StateMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Wires together the core of a server and its modules. The objects it exposes are thread-safe. */
public final class ServerNode implements AutoCloseable {

    /**
     * Offset between a new cluster's indexes and its log indexes. A new Consul leader writes about this many entries
     * before the first client write, so neither clients nor recorded transcripts ever see a single-digit index.
     */
    static final long FIRST_INDEX_OFFSET = 10;

    private final ServerModules builtIn;
    private final Watches watches;
    private final WriteChain writes;
    private final RequestRouting routing;
    private final CallHandler calls;
    private final WriteOrigins origins;
    private final SnapshotService snapshots;
    private final StreamAdmission admission;
    private final ServerContext context;
    private final Registrations registrations;
    private final Runnable stopExecutors;

    private ServerNode(
            ServerSettings settings,
            ServerTools tools,
            ConsensusFactory factory,
            ServerExtensions extensions,
            Runnable stopExecutors) {
        this.stopExecutors = stopExecutors;
        builtIn = new ServerModules(settings, tools, extensions);
        watches = new Watches(
                tools.clock(),
                tools.timers(),
                tools.watchExecutor(),
                tools.readExecutor(),
                settings.watches(),
                tools.random());
        CommitListeners listeners = createListeners(tools, extensions);
        StateMachine machine = new StateMachine(FIRST_INDEX_OFFSET, failure -> Tasks.failed("fsm_apply", failure));
        machine.observeCheckpoints(builtIn.replicas.checkpoints());
        Consensus raft = startRaft(factory, machine, listeners);
        writes = WriteChain.over(
                raft, machine.schema(), history().journal(), builtIn.prefixes, settings, tools, extensions);
        // Raft publishes to the watches and they read from Raft, so one of the two has to be linked afterward.
        watches.attach(writes.consensus());

        Relay relay = extensions.relay();
        Services services = new Services();
        FailingEntries failing =
                new FailingEntries(tools.clock(), () -> raft.leadership().leading());
        routing = new RequestRouting(settings, tools, extensions, writes, services, watches.applied(), failing);
        origins = WriteOrigins.of(tools.pools().lan(), tools.pools().wan());
        CallHandler localCalls = new RpcCalls(settings.datacenter(), services, routing, origins);
        calls = relay == null ? localCalls : relay.calls(localCalls);
        snapshots = routing.createSnapshotService(watches.metaSource(), extensions.proxySettings());
        admission = routing.createStreamAdmission();

        context = createContext(settings, tools, extensions, failing);
        registrations = startModules(services, listeners, extensions);
    }

    /** Modules come first, so that their state, such as a lock delay, is current when a watch fires. */
    private CommitListeners createListeners(ServerTools tools, ServerExtensions extensions) {
        CommitListeners listeners = new CommitListeners();
        builtIn.all.forEach(module -> module.addListeners(listeners));
        extensions.modules().forEach(module -> module.addListeners(listeners));
        // Count the state against the heap, so that pools and caches leave room for it.
        HeapPool heap = HeapPool.of(HeapShare.STATE);
        listeners.add("heap", (state, _) -> heap.set(state.heapBytes()), state -> heap.set(state.heapBytes()));
        listeners.add("key_rules", builtIn.prefixes::committed, builtIn.prefixes::replaced);
        listeners.add("watches", watches);
        listeners.add("raft_metrics", tools.logObserver());
        return listeners;
    }

    private Consensus startRaft(ConsensusFactory factory, StateMachine machine, CommitListeners listeners) {
        try {
            return factory.start(machine, listeners);
        } catch (RuntimeException failure) {
            history().close();
            throw failure;
        }
    }

    private ServerContext createContext(
            ServerSettings settings, ServerTools tools, ServerExtensions extensions, FailingEntries failing) {
        CheckedConsensus consensus = writes.consensus();
        CaTools caTools = new CaTools(
                settings,
                consensus,
                routing.replication.primary(),
                tools.clock(),
                tools.expiry(),
                tools.timers(),
                tools.readExecutor());
        return new ServerContext(
                settings,
                tools,
                consensus,
                watches,
                new Proposals(consensus),
                routing.tokens,
                routing.guard,
                routing.datacenters,
                new PeerCalls(consensus, tools.links()),
                routing.replication,
                writes.versionGate(),
                builtIn.heartbeats.members(),
                new PoolBroadcast(tools.pools().lan()),
                new NodeNames(consensus, tools.pools().lan(), settings),
                new MeshCa(caTools, routing.router),
                extensions.proxySettings(),
                writes.quota(),
                failing,
                () -> builtIn.agentless.isNameReserved(consensus.snapshot()),
                builtIn.clusterSettings::isStored);
    }

    /** Lets every module register its methods and leader tasks, and then starts to follow the leadership. */
    private Registrations startModules(Services services, CommitListeners listeners, ServerExtensions extensions) {
        ServerTools tools = context.tools();
        LeaderTasks tasks =
                new LeaderTasks(tools.leaderExecutor(), tools.timers(), context.nodeNames(), writes.phase()::runsTasks);
        tasks.add("flap_damping", _ -> writes.damper().leaderTask());
        Registrations registry = new Registrations(services, tasks);
        builtIn.all.forEach(module -> module.register(registry, context));
        services.requireDeclaredMethods();
        extensions.modules().forEach(module -> module.register(registry, context));
        // These two concern only leader tasks and blocking queries, so they do not need the replayed entries.
        listeners.add("leader", (_, _) -> {}, _ -> tasks.stateReplaced());
        listeners.add("acl_changes", new AclChanges(routing.guard, tools.watchExecutor()));
        if (extensions.relay() != null) {
            extensions.relay().start(tasks);
        }
        registry.start();
        consensus().onLeadership(tasks::leadership);
        consensus().onLeadership(this::onLeadership);
        return registry;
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
            FatalErrorHandler fatal,
            ServerExtensions extensions) {
        ServerRule rule = links == null ? ServerRule.ALL : new PraetorServersOnly(pools, settings.datacenter());
        if (extensions.relay() != null) {
            rule = extensions.relay().serverRule();
        }
        ServerExecutors threads = new ServerExecutors();
        ServerTools tools = new ServerTools(
                clock,
                timers,
                threads.forWatches(),
                threads.forReads(),
                threads.forSyntax(),
                threads.forLeader(),
                new Random(),
                pools,
                rule,
                log,
                tasks,
                links,
                new ExpiryClock(clock));
        try {
            return startLocked(settings, tools, ConsensusFactories.of(settings, tools, fatal), extensions, threads);
        } catch (RuntimeException failure) {
            threads.close();
            throw failure;
        }
    }

    /**
     * Deletes the history journal if the disk is nearly full, and returns whether it did. Call before a start writes its
     * first file.
     */
    public static boolean makeRoom(Path dataDirectory) {
        try (DirectoryLock _ = DirectoryLock.forServer(ConsensusFactories.directory(dataDirectory))) {
            return HistoryModule.makeRoom(dataDirectory);
        } catch (ConsensusStartException inUse) {
            // The journal belongs to a running server, and the start will report that.
            return false;
        }
    }

    private static ServerNode startLocked(
            ServerSettings settings,
            ServerTools tools,
            ConsensusFactory factory,
            ServerExtensions extensions,
            ServerExecutors threads) {
        DirectoryLock lock = DirectoryLock.forServer(ConsensusFactories.directory(settings));
        try {
            return new ServerNode(settings, tools, factory, extensions, () -> {
                lock.close();
                threads.close();
            });
        } catch (RuntimeException failure) {
            lock.close();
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
                fatal,
                ServerExtensions.NONE);
    }

    /** Starts a server with the caller's tools and consensus factory. The caller stops the tools. */
    public static ServerNode start(
            ServerSettings settings, ServerTools tools, ConsensusFactory factory, ServerExtensions extensions) {
        return new ServerNode(settings, tools, factory, extensions, () -> {});
    }

    private void onLeadership(Leadership leadership) {
        routing.onLeadership(leadership);
        if (!leadership.leading()) {
            watches.stepDown();
        }
    }

    /** Returns the router that sends RPCs to this server or another. */
    public Router router() {
        return routing.router;
    }

    /** Returns the routes to other datacenters. */
    public DatacenterRoutes datacenters() {
        return routing.datacenters;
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

    /** Returns the token resolver of this server's RPCs. */
    public TokenResolver tokenResolver() {
        return routing.tokens;
    }

    /** Resolves a token for a request that the enclosing agent handles itself. */
    public Reply<Permissions> permissionsOf(String token) {
        return routing.agentTokens.of(token);
    }

    /** Returns the admission check for change streams. */
    public StreamAdmission admission() {
        return admission;
    }

    /** Returns the Raft node, behind the {@link WriteChain}. */
    public CheckedConsensus consensus() {
        return writes.consensus();
    }

    /** Returns the last comparison of the servers' states, for metrics. */
    public ReplicaReport replicaReport() {
        return builtIn.replicas.report();
    }

    /** Replaces the rules for key prefixes. Scans the keys under each prefix that gets a limit. */
    public void configureKeyRules(List<KeyRule> rules) {
        builtIn.prefixes.configure(rules, consensus()::snapshot);
    }

    /** Returns the size and quota of the state, for metrics. */
    public StoreUsage storeUsage() {
        return writes.quota().usage();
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

    public HeartbeatModule heartbeats() {
        return builtIn.heartbeats;
    }

    public CleanupModule cleanup() {
        return builtIn.cleanup;
    }

    /** Returns the parts that the modules share, for metrics. */
    public ServerContext context() {
        return context;
    }

    /** Returns the mesh CA. */
    public MeshCa meshCa() {
        return context.meshCa();
    }

    /** Returns the health of the servers, for metrics. */
    public AutopilotOverview serverHealth() {
        return builtIn.operator.autopilot().overview();
    }

    /** Returns a node's tagged addresses from the catalog, such as {@code wan}. Empty if it has none. */
    public Map<String, String> addresses(String nodeName) {
        Node node = CatalogReads.node(consensus().snapshot(), nodeName);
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
        return writes.damper().heldChecks();
    }

    /** Stops the server and blocks until its files are closed. Idempotent. */
    @Override
    public void close() {
        routing.close();
        registrations.stop(consensus());
        stopExecutors.run();
    }
}
