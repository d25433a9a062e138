package dev.praetor.migration.standby;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.auth.RemoteObserver;
import dev.praetor.protocol.auth.RemoteSettings;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.auth.remote.AclCalls;
import dev.praetor.server.auth.remote.RemoteTokenResolver;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.leader.LeaderTasks;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.members.ServerRule;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.Relay;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.migration.MigrationStateModule;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The relay of a server with {@code migration.from_consul}. It wires this package into the server and applies each
 * change of the stored phase. Thread-safe; changes run on the leader's executor, which every server has.
 */
public final class Standby implements Relay {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.migration");

    private final String datacenter;
    private final ServerLinks links;
    private final Tools tools;
    private final CallTimes times;
    private final RequestSwitch requests;
    private final ConsulLeader leader;
    private final ConsulCalls calls;
    private final ConsulServers consul;
    private final SwitchedConnections connections;
    private final PeerPipes peers;
    private volatile @Nullable WriteBarrier barrier;
    private volatile @Nullable InspectionGate inspectionGate;
    private volatile @Nullable ServerContext context;
    private volatile @Nullable LeaderTasks tasks;
    private String loggedPhase = "";

    /**
     * The agent's parts that a standby uses.
     *
     * @param blocking runs tasks that may block
     * @param acl the caching of tokens that Consul resolves
     * @param fatal stops a server whose cluster already has data
     */
    public record Tools(
            Clock clock,
            Timers timers,
            Executor blocking,
            RemoteSettings acl,
            RemoteObserver aclObserver,
            FatalErrorHandler fatal) {}

    public Standby(ServerSettings settings, Pools pools, ServerLinks links, Tools tools) {
        this.datacenter = settings.datacenter();
        this.links = links;
        this.tools = tools;
        LanServers servers = new LanServers(datacenter, pools.lan()::members);
        pools.lanEvents().add(servers);
        servers.refresh();
        times = new CallTimes(
                settings.timings().rpcClient(),
                settings.timings().rpcHold(),
                settings.watches().queryTimes());
        requests = new RequestSwitch(
                tools.clock(), tools.timers(), tools.blocking(), times, HeapShare.RELAYED_CALLS.bytes());
        leader = new ConsulLeader(settings.nodeName(), servers, links.calls(), tools.clock());
        calls = new ConsulCalls(links.calls(), leader, times);
        peers = new PeerPipes(
                requests,
                () -> leader.serverFor(CallKind.READ),
                servers,
                () -> Objects.requireNonNull(barrier).leadership());
        consul = new ConsulServers(datacenter, pools.lan(), links);
        connections = new SwitchedConnections(requests, leader);
    }

    /** Returns the links that the server must be started with. */
    public ServerLinks links() {
        return new ServerLinks(
                new PeerCalls(links.calls(), datacenter),
                links.snapshots(),
                links.servers(),
                links.raft(),
                links.handshakeBacklog());
    }

    /** Returns Praetor's cluster. Available once the server registers its extra modules. */
    public LocalCluster cluster() {
        return new LocalCluster(
                Objects.requireNonNull(context), requests, Objects.requireNonNull(barrier), this::refresh);
    }

    /** Available once the server registers its extra modules. */
    public InspectionGate inspectionGate() {
        return Objects.requireNonNull(inspectionGate);
    }

    public ConsulServers consul() {
        return consul;
    }

    public SwitchedConnections connections() {
        return connections;
    }

    public PeerPipes peers() {
        return peers;
    }

    /** Restricts the Consul servers that requests are relayed to, by their IDs. Does not block. */
    public void relayOnlyTo(Set<String> ids) {
        leader.restrictTo(ids::contains);
    }

    /** Returns the timeouts of relayed RPCs. */
    public CallTimes times() {
        return times;
    }

    /** Returns whether Consul has the current state. */
    public boolean relays() {
        return requests.route().relayed();
    }

    @Override
    public ServerRule serverRule() {
        return new BesideConsul();
    }

    @Override
    public Consensus consensus(Consensus local) {
        InspectionGate gate = new InspectionGate(local);
        inspectionGate = gate;
        WriteBarrier created = new WriteBarrier(gate);
        barrier = created;
        return created;
    }

    @Override
    public TokenResolver tokens(TokenResolver local, Router router) {
        AclCalls lookups = new AclCalls(router, datacenter, datacenter, tools.blocking());
        return new SwitchedTokens(
                new ConsulServerToken(
                        local, () -> Objects.requireNonNull(barrier).snapshot()),
                new RemoteTokenResolver(
                        tools.acl(), lookups, () -> AclLookup.EMPTY, tools.aclObserver(), tools.clock()),
                () -> relays() && !isSealing());
    }

    /** In {@code sealing}, the copy has all of Consul's tokens, and the operator needs one even if Consul is lost. */
    private boolean isSealing() {
        WriteBarrier raft = barrier;
        StoredMigration stored = raft == null ? null : MigrationStateModule.read(raft.snapshot());
        return stored != null && stored.isIn(MigrationRecord.SEALING);
    }

    @Override
    public Router router(Router local) {
        return new SwitchedRouter(local, calls, requests);
    }

    @Override
    public CallHandler calls(CallHandler local) {
        return new SwitchedCalls(local, calls, requests);
    }

    @Override
    public SnapshotService snapshots(SnapshotService local) {
        return new SwitchedSnapshots(
                local, new RelayedSnapshots(leader, links.snapshots(), tools.blocking(), tools.timers()), requests);
    }

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add(
                "migration",
                (state, changes) -> {
                    if (StandbyInitializer.hasOwnData(state)) {
                        scheduleRefresh();
                    }
                    changes.forEach(MigrationStateModule.TABLE, _ -> scheduleRefresh());
                },
                _ -> scheduleRefresh());
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext server) {
        context = server;
        registry.raftTask("standby", executor -> new StandbyInitializer(server.consensus(), server.timers(), executor));
    }

    @Override
    public void start(LeaderTasks leaderTasks) {
        tasks = leaderTasks;
        Objects.requireNonNull(context).consensus().onLeadership(_ -> scheduleRefresh());
    }

    private void scheduleRefresh() {
        if (tasks != null) {
            Objects.requireNonNull(context).tools().leaderExecutor().execute(this::refresh);
        }
    }

    private void refresh() {
        WriteBarrier raft = Objects.requireNonNull(barrier);
        StateSnapshot state = raft.snapshot();
        if (StandbyInitializer.hasOwnData(state)) {
            tools.fatal().fatal(StandbyInitializer.HAS_DATA, null);
            return;
        }
        StoredMigration stored = MigrationStateModule.read(state);
        if (stored == null) {
            return;
        }
        if (!stored.isIn(loggedPhase)) {
            loggedPhase = stored.progress().phase();
            LOG.atInfo().addKeyValue("phase", loggedPhase).log("entered migration phase");
        }
        if (stored.holdTerm() == 0) {
            raft.open();
        }
        // Sessions must have their timers before the held renewals run.
        Objects.requireNonNull(tasks).refresh();
        Route route = Route.of(stored, raft.leadership());
        if (!route.equals(requests.route())) {
            leader.forget();
            requests.setRoute(route);
            connections.routeChanged();
        }
    }
}
