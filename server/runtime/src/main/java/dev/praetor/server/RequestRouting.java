package dev.praetor.server;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.rpc.delivery.PeerClient;
import dev.praetor.rpc.delivery.ServerClient;
import dev.praetor.rpc.delivery.TicketRouter;
import dev.praetor.rpc.select.Network;
import dev.praetor.rpc.select.ServerHealth;
import dev.praetor.server.auth.StateTokenResolver;
import dev.praetor.server.ca.vault.CredentialPolicy;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.dispatch.Deduplication;
import dev.praetor.server.dispatch.GuardedCalls;
import dev.praetor.server.dispatch.Services;
import dev.praetor.server.dispatch.StreamTokens;
import dev.praetor.server.endpoint.acl.AclInitializer;
import dev.praetor.server.failing.FailingEntries;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.server.module.Relay;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.phase.PhaseGate;
import dev.praetor.server.replication.Replication;
import dev.praetor.server.route.AppliedIndex;
import dev.praetor.server.route.CallObserver;
import dev.praetor.server.route.HeldTokens;
import dev.praetor.server.route.LeaderCalls;
import dev.praetor.server.route.LeaderTokens;
import dev.praetor.server.route.Placement;
import dev.praetor.server.route.RemoteLeader;
import dev.praetor.server.route.ServerRouter;
import dev.praetor.server.route.StreamAdmission;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.settings.ServerTimings;
import dev.praetor.server.snapshot.GuardedSnapshots;
import dev.praetor.server.snapshot.LocalSnapshots;
import dev.praetor.server.snapshot.RoutedSnapshots;
import dev.praetor.server.snapshot.SnapshotClient;
import dev.praetor.server.snapshot.SnapshotSettings;
import dev.praetor.server.stored.StoredObjects;
import dev.praetor.server.wan.DatacenterRoutes;
import dev.praetor.server.wan.PrimaryLookups;
import dev.praetor.server.watch.MetaSource;
import dev.praetor.state.migration.MigrationStateModule;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * The server's part of the request chain, from a caller to an endpoint. Snapshot requests and change streams share its
 * token resolver and its wait for a leader. Thread-safe.
 */
final class RequestRouting implements Router, AutoCloseable {

    /** The entry for RPCs from this process: this object, behind the relay if there is one. */
    final Router router;

    final DatacenterRoutes datacenters;
    final Replication replication;
    final TokenResolver tokens;
    final HeldTokens agentTokens;
    final GuardedCalls guard;

    private final ServerSettings settings;
    private final ServerTools tools;
    private final WriteChain writes;
    private final @Nullable Relay relay;
    private final CallObserver observer;
    private final @Nullable RemoteLeader leader;
    private final @Nullable LeaderCalls forwarded;
    private final Placement placement;
    private final Router dispatch;

    RequestRouting(
            ServerSettings settings,
            ServerTools tools,
            ServerExtensions extensions,
            WriteChain writes,
            Services services,
            AppliedIndex applied,
            FailingEntries failing) {
        this.settings = settings;
        this.tools = tools;
        this.writes = writes;
        Consensus consensus = writes.consensus();
        relay = extensions.relay();
        router = relay == null ? this : relay.router(this);
        observer = extensions.callObserver().apply(consensus);
        ServerLinks links = tools.links();
        ServerTimings timings = settings.timings();
        leader = links == null ? null : new RemoteLeader(consensus, settings.nodeId(), links.servers());
        LeaderHold hold = new LeaderHold(
                timings.rpcHold(),
                tools.timers(),
                tools.watchExecutor(),
                tools.random(),
                leader != null,
                consensus::hasCaughtUp);
        forwarded = links == null || leader == null
                ? null
                : new LeaderCalls(leader, new PeerClient(links.calls()), tools.timers(), tools.watchExecutor());
        placement = new Placement(settings.datacenter(), hold);
        CallTimes times = new CallTimes(
                timings.rpcClient(), timings.rpcHold(), settings.watches().queryTimes());
        datacenters = links == null
                ? DatacenterRoutes.none(settings.datacenter())
                : DatacenterRoutes.start(
                        settings.datacenter(),
                        tools.pools(),
                        links,
                        selectorContext(Network.WAN),
                        times,
                        token -> StateTokenResolver.isLocal(consensus.snapshot(), token));
        // A secondary datacenter resolves tokens through this chain, which in turn needs the resolver.
        replication = new Replication(
                settings.primary(),
                settings.acl(),
                consensus,
                this::dispatch,
                datacenters::names,
                tools.clock(),
                tools.timers(),
                tools.leaderExecutor(),
                tools.leaderObserver(),
                failing);
        tokens = settings.acl().enabled() ? createTokenResolver() : TokenResolver.OFF;
        agentTokens = new HeldTokens(tokens, hold, () -> !consensus.members().isEmpty());
        guard = new GuardedCalls(tokens, this::hasInitialTokens);
        Deduplication deduplication = new Deduplication(consensus::snapshot);
        Router placed = new ServerRouter(
                services,
                placement,
                links == null || forwarded == null
                        ? null
                        : new ServerClient(links.calls(), forwarded, times, tools.clock()),
                datacenters,
                guard,
                applied,
                writes.phase(),
                deduplication,
                observer);
        // The only server of a cluster has nowhere to repeat its own writes.
        dispatch = new TicketRouter(
                placed,
                settings.datacenter(),
                () -> Reply.of(consensus.members().size() > 1 ? deduplication.base() : 0),
                hold);
    }

    /** Handles an RPC from the server port or from this server's agent. */
    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        // Measuring comes first, so that an RPC counts once even if it is rejected or routed again.
        return observer.receive(method, request, () -> {
            Q addressed =
                    settings.primary().redirect(method, request, settings.acl().enabled());
            return dispatch(method, addressed, caller);
        });
    }

    private <Q, R> Reply<RpcResponse<R>> dispatch(Method<Q, R> method, Q request, Caller caller) {
        return dispatch.call(method, request, caller);
    }

    private ServerHealth.Context selectorContext(Network network) {
        return new ServerHealth.Context(
                network, tools.clock(), tools.timers(), tools.watchExecutor(), tools.random(), () -> {});
    }

    private TokenResolver createTokenResolver() {
        StateTokenResolver stored = new StateTokenResolver(
                writes.consensus()::snapshot,
                tools.clock(),
                settings.datacenter(),
                settings.acl().allowByDefault());
        TokenResolver local = LeaderTokens.wrapResolver(stored, tools.links(), leader, tools.timers());
        ServerLinks links = tools.links();
        Router lookups = links == null
                ? this::dispatch
                : new PrimaryLookups(
                        this::dispatch, links.calls(), () -> tools.livePeers(settings), selectorContext(Network.LAN));
        TokenResolver own = replication.tokenResolver(local, lookups, tools.watchExecutor());
        return settings.acl().resolverDecorator().apply(relay == null ? own : relay.tokens(own, router));
    }

    private boolean hasInitialTokens() {
        if (!writes.phase().isActive()) {
            // This is a standby, and Consul has created the tokens.
            return true;
        }
        return settings.primary().isPrimary()
                ? AclInitializer.isInitialized(writes.consensus().snapshot(), settings.acl())
                : replication.isPrepared();
    }

    /** Creates the service that saves and restores snapshots on this server or another. */
    SnapshotService createSnapshotService(MetaSource meta, ProxySettingsValidator proxySettings) {
        ServerLinks links = tools.links();
        ThreadFactory threads =
                Thread.ofPlatform().daemon().name("snapshot-", 0).factory();
        Executor executor = task -> threads.newThread(task).start();
        SnapshotService local = new LocalSnapshots(
                writes.consensus(),
                meta,
                tools.clock(),
                executor,
                tools.leaderExecutor(),
                SnapshotSettings.of(settings.dataDirectory()),
                new CredentialPolicy(settings.connect(), System.getenv()),
                state -> new StoredObjects(StoredObjects.Host.of(settings), proxySettings)
                        .check(state)
                        .summary());
        SnapshotService routed = new RoutedSnapshots(
                placement,
                new GuardedSnapshots(local, tokens, this::snapshotPermissions),
                links == null || leader == null ? local : new SnapshotClient(leader, links.snapshots(), executor),
                datacenter -> datacenters.snapshots(datacenter, executor));
        return relay == null ? routed : relay.snapshots(routed);
    }

    private Permissions snapshotPermissions(String token) {
        // In a conflict, a snapshot can be saved, and the phase gate rejects a restore.
        StoredMigration migration = MigrationStateModule.read(writes.consensus().snapshot());
        if (!writes.phase().isActive() && (migration == null || !migration.isIn(MigrationRecord.CONFLICT))) {
            throw new RpcException(ErrorCode.NO_LEADER, PhaseGate.INACTIVE);
        }
        return guard.initialPermissions(token);
    }

    StreamAdmission createStreamAdmission() {
        return new StreamAdmission(
                () -> relay != null || writes.phase().isActive(),
                placement,
                guard,
                new StreamTokens(tokens, tools.timers(), tools.watchExecutor()));
    }

    void onLeadership(Leadership leadership) {
        boolean bypassed = writes.consensus().disk().isBypassed();
        placement.hold().setBypassed(bypassed);
        if (bypassed) {
            tools.watchExecutor().execute(guard::restartStreams);
        }
        placement.hold().leadership(leadership.leading(), !leadership.leaderId().isEmpty());
        if (forwarded != null) {
            forwarded.leadership(leadership);
        }
    }

    @Override
    public void close() {
        datacenters.close();
        placement.hold().close();
    }
}
