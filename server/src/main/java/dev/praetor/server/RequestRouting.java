package dev.praetor.server;

import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.server.auth.StateTokenResolver;
import dev.praetor.server.ca.vault.CredentialPolicy;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.dispatch.GuardedCalls;
import dev.praetor.server.dispatch.Services;
import dev.praetor.server.dispatch.StreamTokens;
import dev.praetor.server.endpoint.acl.AclInitializer;
import dev.praetor.server.feature.FeatureGate;
import dev.praetor.server.feature.GatedRouter;
import dev.praetor.server.module.Relay;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.phase.PhaseGate;
import dev.praetor.server.replication.Replication;
import dev.praetor.server.route.AppliedIndex;
import dev.praetor.server.route.CallObserver;
import dev.praetor.server.route.CallTimes;
import dev.praetor.server.route.ForwardedReads;
import dev.praetor.server.route.LeaderHold;
import dev.praetor.server.route.LeaderTokens;
import dev.praetor.server.route.ObservedRouter;
import dev.praetor.server.route.Placement;
import dev.praetor.server.route.RemoteLeader;
import dev.praetor.server.route.ServerClient;
import dev.praetor.server.route.ServerRouter;
import dev.praetor.server.route.StreamAdmission;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.settings.ServerTimings;
import dev.praetor.server.snapshot.GuardedSnapshots;
import dev.praetor.server.snapshot.LocalSnapshots;
import dev.praetor.server.snapshot.RoutedSnapshots;
import dev.praetor.server.snapshot.SnapshotClient;
import dev.praetor.server.snapshot.SnapshotSettings;
import dev.praetor.server.wan.DatacenterRoutes;
import dev.praetor.server.watch.MetaSource;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/** The path from a server's callers to its endpoints: forwarding, waiting for a leader, and token resolution. */
final class RequestRouting implements AutoCloseable {

    private final ServerSettings settings;
    private final ServerTools tools;
    private final Consensus consensus;
    private final Replication replication;
    private final PhaseGate phase;
    private final @Nullable Relay relay;
    private final @Nullable RemoteLeader leader;
    private final LeaderHold hold;
    private final ForwardedReads reads;
    private final Placement placement;
    private final TokenResolver tokens;
    private final GuardedCalls guard;
    private final CallTimes times;
    private final DatacenterRoutes datacenters;
    private volatile CallObserver observer = CallObserver.NONE;

    RequestRouting(
            ServerSettings settings,
            ServerTools tools,
            Consensus consensus,
            Replication replication,
            PhaseGate phase,
            @Nullable Relay relay) {
        this.settings = settings;
        this.tools = tools;
        this.consensus = consensus;
        this.replication = replication;
        this.phase = phase;
        this.relay = relay;
        ServerLinks links = tools.links();
        ServerTimings timings = settings.timings();
        leader = links == null ? null : new RemoteLeader(consensus, settings.nodeId(), links.servers());
        hold = new LeaderHold(
                timings.rpcHold(),
                tools.timers(),
                tools.watchExecutor(),
                tools.random(),
                leader != null,
                consensus::hasCaughtUp);
        reads = new ForwardedReads(tools.watchExecutor());
        placement = new Placement(settings.datacenter(), hold);
        tokens = settings.acl().enabled() ? createTokenResolver() : TokenResolver.OFF;
        guard = new GuardedCalls(tokens, this::hasInitialTokens);
        times = new CallTimes(
                timings.rpcClient(), timings.rpcHold(), settings.watches().queryTimes());
        datacenters = links == null
                ? DatacenterRoutes.none(settings.datacenter())
                : DatacenterRoutes.start(
                        settings.datacenter(),
                        tools.pools(),
                        links,
                        tools.timers(),
                        tools.random(),
                        times,
                        token -> StateTokenResolver.isLocal(consensus.snapshot(), token));
    }

    private TokenResolver createTokenResolver() {
        StateTokenResolver stored = new StateTokenResolver(
                consensus::snapshot,
                tools.clock(),
                settings.datacenter(),
                settings.acl().allowByDefault());
        TokenResolver local = LeaderTokens.wrapResolver(stored, tools.links(), leader, tools.timers());
        TokenResolver own = replication.tokenResolver(local, tools.watchExecutor());
        return settings.acl().resolverDecorator().apply(relay == null ? own : relay.tokens(own));
    }

    private boolean hasInitialTokens() {
        if (!phase.isActive()) {
            // Consul has created them.
            return true;
        }
        return settings.primary().isPrimary()
                ? AclInitializer.isInitialized(consensus.snapshot(), settings.acl())
                : replication.isPrepared();
    }

    /** Creates the router that delivers RPCs to these services or to another server. Call it once. */
    Router createRouter(Services services, FeatureGate gate, AppliedIndex applied) {
        ServerLinks links = tools.links();
        ServerClient leaderClient = links == null || leader == null ? null : new ServerClient(links.calls(), leader);
        Router router = new ServerRouter(
                services,
                placement,
                leaderClient,
                reads,
                datacenters.calls(),
                times,
                guard,
                applied,
                phase,
                () -> observer);
        Router outermost = replication.router(
                new GatedRouter(
                        router,
                        gate,
                        settings.datacenter(),
                        () -> placement.hold().canServe(true)),
                datacenters.calls()::names);
        return new ObservedRouter(outermost, () -> observer);
    }

    void observeCalls(CallObserver calls) {
        observer = calls;
    }

    /** Creates the service that saves and restores snapshots on this server or another. */
    SnapshotService createSnapshotService(MetaSource meta) {
        ServerLinks links = tools.links();
        ThreadFactory threads =
                Thread.ofPlatform().daemon().name("snapshot-", 0).factory();
        Executor executor = task -> threads.newThread(task).start();
        SnapshotService local = new LocalSnapshots(
                consensus,
                meta,
                tools.clock(),
                executor,
                tools.leaderExecutor(),
                SnapshotSettings.of(settings.dataDirectory()),
                new CredentialPolicy(settings.connect(), System.getenv()));
        SnapshotService routed = new RoutedSnapshots(
                placement,
                new GuardedSnapshots(local, this::snapshotPermissions),
                links == null || leader == null ? local : new SnapshotClient(leader, links.snapshots(), executor),
                datacenter -> datacenters.snapshots(datacenter, executor));
        return relay == null ? routed : relay.snapshots(routed);
    }

    private Permissions snapshotPermissions(String token) {
        if (!phase.isActive()) {
            throw new RpcException(ErrorCode.NO_LEADER, PhaseGate.INACTIVE);
        }
        return guard.initialPermissions(token);
    }

    StreamAdmission createStreamAdmission() {
        return new StreamAdmission(
                () -> relay != null || phase.isActive(),
                placement,
                guard,
                new StreamTokens(tokens, tools.timers(), tools.watchExecutor()));
    }

    TokenResolver tokens() {
        return tokens;
    }

    GuardedCalls guard() {
        return guard;
    }

    DatacenterRoutes datacenters() {
        return datacenters;
    }

    void onLeadership(Leadership leadership) {
        hold.leadership(leadership);
        reads.leadership(leadership);
    }

    @Override
    public void close() {
        datacenters.close();
        hold.close();
    }
}
