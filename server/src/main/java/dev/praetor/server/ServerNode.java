package dev.praetor.server;

import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Member;
import dev.praetor.model.catalog.Node;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.SnapshotRpcHandler;
import dev.praetor.server.auth.AclChanges;
import dev.praetor.server.auth.GuardedCalls;
import dev.praetor.server.auth.StateTokenResolver;
import dev.praetor.server.auth.StreamTokens;
import dev.praetor.server.auth.TokenResolver;
import dev.praetor.server.autopilot.Autopilot;
import dev.praetor.server.autopilot.AutopilotOverview;
import dev.praetor.server.autopilot.ServerDirectory;
import dev.praetor.server.autopilot.StatsSource;
import dev.praetor.server.events.EventBroadcast;
import dev.praetor.server.events.PoolBroadcast;
import dev.praetor.server.history.CheckHistory;
import dev.praetor.server.leader.AclInitializer;
import dev.praetor.server.leader.BootstrapConfigEntries;
import dev.praetor.server.leader.DeletionMark;
import dev.praetor.server.leader.LeaderDuties;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.leader.LockDelayTracker;
import dev.praetor.server.leader.MemberReconciler;
import dev.praetor.server.leader.NewLeaderEvent;
import dev.praetor.server.leader.RemovalReaper;
import dev.praetor.server.leader.ServerRule;
import dev.praetor.server.leader.SessionTimers;
import dev.praetor.server.leader.StaleRestore;
import dev.praetor.server.leader.StateReplacement;
import dev.praetor.server.leader.TokenReaper;
import dev.praetor.server.leader.TombstoneReaper;
import dev.praetor.server.members.ForcedLeave;
import dev.praetor.server.members.OwnServersOnly;
import dev.praetor.server.members.ServerTags;
import dev.praetor.server.raft.Bootstrap;
import dev.praetor.server.raft.MissingCluster;
import dev.praetor.server.replication.Replication;
import dev.praetor.server.route.CallTimes;
import dev.praetor.server.route.LeaderHold;
import dev.praetor.server.route.LeaderTokens;
import dev.praetor.server.route.Placement;
import dev.praetor.server.route.RemoteLeader;
import dev.praetor.server.route.Router;
import dev.praetor.server.route.RpcCalls;
import dev.praetor.server.route.ServerClient;
import dev.praetor.server.route.ServerRouter;
import dev.praetor.server.route.Services;
import dev.praetor.server.route.StreamAdmission;
import dev.praetor.server.snapshot.GuardedSnapshots;
import dev.praetor.server.snapshot.LocalSnapshots;
import dev.praetor.server.snapshot.RoutedSnapshots;
import dev.praetor.server.snapshot.SnapshotClient;
import dev.praetor.server.snapshot.SnapshotConnections;
import dev.praetor.server.snapshot.SnapshotService;
import dev.praetor.server.snapshot.SnapshotSettings;
import dev.praetor.server.wan.DatacenterRoutes;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.StateMachine;
import dev.praetor.state.catalog.CatalogReads;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Wires together a server's Raft node, watches, services and leader duties. The objects it exposes are thread-safe.
 *
 * <p>This class exceeds 500 lines because it starts and stops every component, in dependency order.
 */
public final class ServerNode implements AutoCloseable {

    /**
     * Offset between a new cluster's indexes and its log indexes. A new Consul leader writes about this many entries
     * before the first client write, so neither clients nor recorded transcripts ever see a single-digit index.
     */
    private static final long FIRST_INDEX_OFFSET = 10;

    private final Consensus consensus;
    private final Watches watches;
    private final SessionTimers sessions;
    private final Autopilot autopilot;
    private final LeaderHold hold;
    private final Router router;
    private final SnapshotService snapshots;
    private final CallHandler calls;
    private final TokenResolver rights;
    private final StreamAdmission admission;
    private final CheckHistory history;
    private final DatacenterRoutes remoteDatacenters;
    private final Runnable stopTools;

    private ServerNode(
            Consensus consensus,
            Watches watches,
            SessionTimers sessions,
            Autopilot autopilot,
            LeaderHold hold,
            Router router,
            SnapshotService snapshots,
            CallHandler calls,
            TokenResolver rights,
            StreamAdmission admission,
            CheckHistory history,
            DatacenterRoutes remoteDatacenters,
            Runnable stopTools) {
        this.consensus = consensus;
        this.watches = watches;
        this.sessions = sessions;
        this.autopilot = autopilot;
        this.hold = hold;
        this.router = router;
        this.snapshots = snapshots;
        this.calls = calls;
        this.rights = rights;
        this.admission = admission;
        this.history = history;
        this.remoteDatacenters = remoteDatacenters;
        this.stopTools = stopTools;
    }

    /**
     * Starts a server on its own threads. There may be no leader yet when this returns.
     *
     * @param timers driven by the clock; must outlive the server
     * @param pools the gossip pools; must outlive the server
     * @param log receives Raft metrics
     * @param duties receives the timings of leader duties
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
            LeaderObserver duties,
            @Nullable ServerLinks links,
            FatalErrorHandler fatal) {
        ServerRule rule = links == null ? ServerRule.ALL : new OwnServersOnly(pools, settings.datacenter());
        ServerExecutors tools = new ServerExecutors(clock, timers, pools, rule, log, duties, links);
        try {
            return start(settings, tools.tools(), ConsensusFactories.of(settings, tools.tools(), fatal), tools::close);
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
                ServerTags.alone(settings),
                LogObserver.NONE,
                LeaderObserver.NONE,
                null,
                fatal);
    }

    /** Starts a server with the caller's tools and consensus factory. The caller stops the tools. */
    public static ServerNode start(ServerSettings settings, ServerTools tools, ConsensusFactory factory) {
        return start(settings, tools, factory, () -> {});
    }

    private static ServerNode start(
            ServerSettings settings, ServerTools tools, ConsensusFactory factory, Runnable stopTools) {
        Watches watches = new Watches(
                tools.timers(), tools.watchExecutor(), tools.readExecutor(), settings.watches(), tools.random());
        LockDelayTracker lockDelays = new LockDelayTracker(tools.clock(), tools.timers());
        DeletionMark deletions = new DeletionMark();
        StateReplacement replacement = new StateReplacement();
        AclChanges aclChanges = new AclChanges(tools.watchExecutor());
        CheckHistory history = new CheckHistory(
                tools.clock(),
                tools.timers(),
                task -> Thread.ofVirtual().name("check-history").start(task),
                ConsensusFactories.directory(settings));
        Consensus consensus = factory.start(
                new StateMachine(FIRST_INDEX_OFFSET, fault -> Tasks.failed("fsm_apply", fault)),
                new CommitFeed(watches, lockDelays, deletions, replacement, aclChanges, history, tools.log()));
        watches.attach(consensus);

        EventBroadcast events = new PoolBroadcast(tools.pools().lan());
        UnaryOperator<String> nodeNames =
                new NodeNames(consensus, tools.pools().lan(), settings.nodeId(), settings.nodeName());
        Replication replication = new Replication(
                settings.primary(),
                settings.acl(),
                consensus,
                tools.clock(),
                tools.timers(),
                tools.leaderExecutor(),
                tools.duties());
        boolean inPrimary = settings.primary().isHere();
        LeaderDuties duties = new LeaderDuties(tools.leaderExecutor(), tools.timers(), nodeNames);
        duties.add("leader_event", _ -> new NewLeaderEvent(events, settings.nodeName()));
        duties.add("stale_restore", _ -> new StaleRestore(consensus));
        if (inPrimary) {
            duties.add("acl_init", _ -> new AclInitializer(consensus, settings.acl(), tools.clock()));
            duties.add(
                    "config_entry_bootstrap",
                    _ -> new BootstrapConfigEntries(consensus, settings.datacenter(), settings.firstEntries()));
        }
        addReapers(duties, settings, tools, consensus, deletions);
        // A restart gives every session its full TTL again, so one session that keeps failing must not cause restarts.
        SessionTimers sessions = duties.add(
                "session_ttl",
                _ -> new SessionTimers(
                        settings.datacenter(),
                        consensus,
                        tools.duties(),
                        tools.clock(),
                        tools.timers(),
                        Tasks.guarded("session_ttl", tools.leaderExecutor())));
        Autopilot autopilot = duties.add("autopilot", executor -> autopilot(settings, tools, consensus, executor));
        MemberReconciler members =
                duties.add("member_reconcile", executor -> members(settings, tools, consensus, executor));
        tools.pools().lanEvents().add(members);
        replication.addDuties(duties);
        replacement.attach(duties);
        ServerLinks links = tools.links();
        RemoteLeader leader = links == null ? null : new RemoteLeader(consensus, settings.nodeId(), links.servers());
        LeaderHold hold = new LeaderHold(
                settings.timings().rpcHold(), tools.timers(), tools.watchExecutor(), tools.random(), leader != null);
        TokenResolver tokens = settings.acl().enabled()
                ? settings.acl()
                        .around()
                        .apply(replication.rights(
                                LeaderTokens.awaited(
                                        new StateTokenResolver(
                                                consensus::snapshot,
                                                tools.clock(),
                                                settings.datacenter(),
                                                settings.acl().allowByDefault()),
                                        links,
                                        leader,
                                        tools.timers()),
                                tools.watchExecutor()))
                : TokenResolver.OFF;
        GuardedCalls guard = new GuardedCalls(
                tokens,
                () -> inPrimary
                        ? AclInitializer.isDone(consensus.snapshot(), settings.acl())
                        : replication.isPrepared());
        aclChanges.attach(guard);
        CallTimes times = new CallTimes(
                settings.timings().rpcClient(),
                settings.timings().rpcHold(),
                settings.watches().queryTimes());
        DatacenterRoutes remoteDatacenters = links == null
                ? DatacenterRoutes.none(settings.datacenter())
                : DatacenterRoutes.start(
                        settings.datacenter(),
                        tools.pools(),
                        links,
                        tools.timers(),
                        tools.random(),
                        times,
                        token -> StateTokenResolver.isLocal(consensus.snapshot(), token));
        Services services = new ServiceWiring(
                        settings,
                        consensus,
                        watches,
                        tools.pools(),
                        autopilot,
                        events,
                        nodeNames,
                        tools.timers(),
                        tools.clock(),
                        tokens,
                        history,
                        remoteDatacenters.calls(),
                        replication)
                .services(lockDelays, sessions);
        Placement placement = new Placement(settings.datacenter(), hold);
        Router router = replication.router(
                new ServerRouter(
                        services,
                        placement,
                        links == null || leader == null ? null : new ServerClient(links.calls(), leader),
                        remoteDatacenters.calls(),
                        times,
                        guard),
                remoteDatacenters.calls()::names);
        ThreadFactory snapshotThreads =
                Thread.ofPlatform().daemon().name("snapshot-", 0).factory();
        Executor snapshotExecutor = task -> snapshotThreads.newThread(task).start();
        SnapshotService localSnapshots = new LocalSnapshots(
                consensus,
                watches.metaSource(),
                tools.clock(),
                snapshotExecutor,
                tools.leaderExecutor(),
                SnapshotSettings.of(settings.dataDirectory()));
        SnapshotService snapshots = new RoutedSnapshots(
                placement,
                new GuardedSnapshots(localSnapshots, guard::rightsAtStart),
                links == null || leader == null
                        ? localSnapshots
                        : new SnapshotClient(leader, links.archives(), snapshotExecutor),
                datacenter -> remoteDatacenters.snapshots(datacenter, snapshotExecutor));
        CallHandler calls = new RpcCalls(services, router);
        autopilot.begin();
        begin(settings, tools, consensus);
        consensus.onLeadership(duties::leadership);
        consensus.onLeadership(leadership -> follow(leadership, hold, watches));
        consensus.onLeadership(history::leadership);
        return new ServerNode(
                consensus,
                watches,
                sessions,
                autopilot,
                hold,
                router,
                snapshots,
                calls,
                tokens,
                new StreamAdmission(placement, guard, new StreamTokens(tokens, tools.timers(), tools.watchExecutor())),
                history,
                remoteDatacenters,
                stopTools);
    }

    private static void follow(Leadership leadership, LeaderHold hold, Watches watches) {
        hold.leadership(leadership);
        if (!leadership.leading()) {
            watches.stepDown();
        }
    }

    private static void begin(ServerSettings settings, ServerTools tools, Consensus consensus) {
        ServerLinks links = tools.links();
        if (links != null && !settings.bootstrap()) {
            MissingCluster.of(settings, consensus, tools.pools().lan(), tools.timers())
                    .begin();
        }
        if (settings.bootstrapExpect() < 2 || links == null) {
            return;
        }
        Bootstrap bootstrap = new Bootstrap(
                settings, consensus, tools.pools(), tools.rule(), links, tools.timers(), tools.leaderExecutor());
        tools.pools().lanEvents().add(bootstrap);
        bootstrap.look();
    }

    private static void addReapers(
            LeaderDuties duties,
            ServerSettings settings,
            ServerTools tools,
            Consensus consensus,
            DeletionMark deletions) {
        duties.add(
                "token_reaper",
                executor -> new TokenReaper(consensus, settings.acl(), tools.clock(), tools.timers(), executor));
        duties.add(
                "removal_reaper",
                executor ->
                        new RemovalReaper(settings.datacenter(), consensus, tools.clock(), tools.timers(), executor));
        duties.add(
                "tombstone_reaper",
                executor -> new TombstoneReaper(
                        settings.datacenter(),
                        consensus,
                        deletions,
                        tools.duties(),
                        tools.clock(),
                        tools.timers(),
                        executor,
                        settings.timings().tombstoneTtl(),
                        settings.timings().tombstoneGranularity()));
    }

    private static MemberReconciler members(
            ServerSettings settings, ServerTools tools, Consensus consensus, Executor executor) {
        return new MemberReconciler(
                settings.datacenter(),
                settings.nodeId(),
                consensus,
                tools.pools().lan(),
                tools.rule(),
                tools.duties(),
                tools.clock(),
                tools.timers(),
                executor,
                settings.timings().reconcile());
    }

    private static Autopilot autopilot(
            ServerSettings settings, ServerTools tools, Consensus consensus, Executor executor) {
        ServerLinks links = tools.links();
        return new Autopilot(
                settings.datacenter(),
                settings.nodeId(),
                consensus,
                new ServerDirectory(tools.pools().lan(), consensus, settings.datacenter(), tools.rule()),
                links == null ? StatsSource.nobody() : StatsSource.over(links),
                name -> forceLeave(name, settings.datacenter(), tools.pools()),
                settings.autopilot(),
                tools.clock(),
                tools.timers(),
                executor);
    }

    private static void forceLeave(String name, String datacenter, Pools pools) {
        ForcedLeave forced = new ForcedLeave(pools, datacenter);
        forced.everywhere(name, false).whenDone(outcome -> {});
    }

    /** Returns the router that sends RPCs to this server or another. */
    public Router router() {
        return router;
    }

    /** Returns the routes to other datacenters. */
    public DatacenterRoutes datacenters() {
        return remoteDatacenters;
    }

    /** Returns the service that saves and restores snapshots. */
    public SnapshotService snapshots() {
        return snapshots;
    }

    /** Returns the handler for snapshot connections on the server port. */
    public SnapshotRpcHandler archives() {
        return new SnapshotConnections(snapshots);
    }

    /** Returns the handler for RPCs on the server port. */
    public CallHandler calls() {
        return calls;
    }

    /** Returns the token resolver for requests that the enclosing agent handles itself. */
    public TokenResolver rights() {
        return rights;
    }

    /** Returns the admission check for change streams. */
    public StreamAdmission admission() {
        return admission;
    }

    /** Returns the Raft node, for metrics. */
    public Consensus consensus() {
        return consensus;
    }

    /** Returns the watch engine, for change streams and metrics. */
    public Watches watches() {
        return watches;
    }

    /** Returns the health of the servers, for metrics. */
    public AutopilotOverview servers() {
        return autopilot.overview();
    }

    /** Returns a node's tagged addresses from the catalog, such as {@code wan}. Empty if it has none. */
    public Map<String, String> addresses(String nodeName) {
        Node node = CatalogReads.node(consensus.snapshot(), nodeName);
        Map<String, String> addresses = node == null ? null : node.taggedAddresses();
        return addresses == null ? Map.of() : addresses;
    }

    /** Registers a listener that receives server health every few seconds and on changes. It must not block. */
    public void onServers(Consumer<AutopilotOverview> listener) {
        autopilot.onLook(listener);
    }

    /** Returns the number of session TTLs this server is tracking, or 0 if it is not the leader. */
    public int expiringSessions() {
        return sessions.size();
    }

    /** Returns this server as a Raft peer. */
    static Member member(ServerSettings settings) {
        return new Member(settings.nodeId(), settings.serverAddress(), true);
    }

    /** Stops the server and blocks until its files are closed. Idempotent. */
    @Override
    public void close() {
        remoteDatacenters.close();
        autopilot.close();
        hold.close();
        consensus.close();
        history.close();
        stopTools.run();
    }
}
