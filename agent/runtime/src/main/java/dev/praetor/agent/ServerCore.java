package dev.praetor.agent;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.autoconfig.ServerEnrollment;
import dev.praetor.agent.cluster.GatewayFederation;
import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.agent.cluster.ServerNetwork;
import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.agent.config.key.RpcKeys;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.agent.join.FirstStart;
import dev.praetor.agent.limit.Calls;
import dev.praetor.agent.limit.LimitedCalls;
import dev.praetor.agent.limit.LimitedMethod;
import dev.praetor.agent.limit.LimitedRouter;
import dev.praetor.agent.limit.RateLimit;
import dev.praetor.agent.limit.RpcRateLimiter;
import dev.praetor.agent.stream.RelayedStreams;
import dev.praetor.agent.stream.ServiceReads;
import dev.praetor.agent.telemetry.CallTelemetry;
import dev.praetor.agent.telemetry.GrpcTelemetry;
import dev.praetor.agent.telemetry.LeaderTelemetry;
import dev.praetor.agent.telemetry.LeadershipTelemetry;
import dev.praetor.agent.telemetry.LogTelemetry;
import dev.praetor.agent.telemetry.RpcTelemetry;
import dev.praetor.agent.telemetry.ServerTelemetry;
import dev.praetor.agent.telemetry.ServiceTelemetry;
import dev.praetor.agent.xds.AgentMesh;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.cluster.StoredAgentsTag;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.http2.GrpcLimits;
import dev.praetor.grpc.http2.GrpcPort;
import dev.praetor.grpc.peering.LeaderStreams;
import dev.praetor.grpc.peering.PeerPort;
import dev.praetor.grpc.registry.PublicMethods;
import dev.praetor.grpc.registry.ServerMethods;
import dev.praetor.mesh.dryrun.ProxyImpactAnalyzer;
import dev.praetor.mesh.dryrun.SidecarSettingsValidator;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.RateClass;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.settings.Enrollment;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.server.ServerExtensions;
import dev.praetor.server.ServerNode;
import dev.praetor.server.auth.StateTokenResolver;
import dev.praetor.server.endpoint.join.LocalEnrollment;
import dev.praetor.server.route.MsgpackRouter;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.state.connect.ListCaRoots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An in-process server and its RPC port.
 *
 * @param network closed after the server; {@code null} if the server has no port
 * @param limiter rate limits all RPCs to this server
 * @param migration null unless the server migrates from Consul
 */
record ServerCore(
        ServerNode node,
        @Nullable ServerNetwork network,
        ServiceReads reads,
        RpcRateLimiter limiter,
        PeerPort peerPort,
        @Nullable MigrationModule migration)
        implements Core {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /**
     * Starts a server. Blocks while reading the Raft log.
     *
     * @throws UncheckedIOException with Consul's message, if the port cannot be bound
     */
    static ServerCore start(AgentContext agent, GossipPools gossip) {
        RuntimeConfig config = agent.config;
        Metrics metrics = agent.metrics;
        Enrollment enrollment = ServerEnrollment.isEnabled(config)
                ? new ServerEnrollment(config, agent.tls, gossip.pools().lan(), agent.host.time(), agent.blocking)
                : Enrollment.NONE;
        ServerExtensions extensions = extensions(agent);
        ServerNetwork network = agent.host.environment().hasServerPorts()
                ? new ServerNetwork(
                        config,
                        gossip.servers(),
                        () -> limits(agent.current()),
                        agent.tls.internal(),
                        new RpcTelemetry(metrics),
                        metrics,
                        gossip.federation(),
                        agent.blocking)
                : null;
        ServerNode node;
        MigrationModule migration;
        try {
            ServerSettings settings = ServerSettingsFactory.from(
                    config,
                    agent.nodeId,
                    agent::current,
                    agent.access::wrapResolver,
                    agent.tokens::ofReplication,
                    enrollment);
            migration = config.settings().get(ServerKeys.MIGRATE_FROM_CONSUL)
                    ? new MigrationModule(agent, settings, gossip, network, extensions)
                    : null;
            node = migration != null
                    ? migration.node()
                    : agent.host
                            .environment()
                            .start(
                                    settings,
                                    agent.host.time(),
                                    gossip.pools(),
                                    new LogTelemetry(metrics),
                                    new LeaderTelemetry(metrics),
                                    network == null ? null : network.links(),
                                    agent.host.fatal(),
                                    extensions);
        } catch (RuntimeException failure) {
            if (network != null) {
                network.close();
            }
            throw failure;
        }
        try {
            // The first configuration reaches the server in the same way as a reloaded one.
            ClusterSettingsModule.prepare(agent, node, config).run();
        } catch (ConfigException invalidEnvironment) {
            stop(node, network, migration);
            throw new IllegalArgumentException(invalidEnvironment.text(), invalidEnvironment);
        }
        follow(agent, gossip, node, migration);
        RelayedStreams relay = network == null
                ? null
                : new RelayedStreams(
                        config.node().datacenter(),
                        node.datacenters()::servers,
                        token -> StateTokenResolver.isLocal(node.consensus().snapshot(), token),
                        network.dialer());
        ServerCore core = routers(agent, node, network, relay, migration);
        if (network != null && relay != null) {
            core.open(network, relay, config, metrics);
        }
        return core;
    }

    /** Returns the parts of the server that only an agent can provide. */
    private static ServerExtensions extensions(AgentContext agent) {
        RuntimeConfig config = agent.config;
        LocalEnrollment enrolled = FirstStart.enrollment(config, agent::inherited);
        return new ServerExtensions(
                ClusterVersion.NEWEST,
                enrolled == null ? List.of() : List.of(enrolled),
                raft -> new CallTelemetry(
                        agent.metrics,
                        config.node().datacenter(),
                        () -> raft.leadership().leading()),
                config.settings().get(MeshKeys.PEERING_ENABLED),
                LeaderStreams::new,
                new SidecarSettingsValidator(),
                new ProxyImpactAnalyzer(),
                null,
                null);
    }

    /** Lets the agent's gossip, TLS and metrics read from the server. */
    private static void follow(
            AgentContext agent, GossipPools gossip, ServerNode node, @Nullable MigrationModule migration) {
        Consensus raft = node.consensus();
        // Until there is a leader, the state may not show an agent that already has the name.
        gossip.reserveAgentlessName(() ->
                !raft.leadership().leaderId().isEmpty() && node.agentless().isNameReserved(raft.snapshot()));
        if (ServerEnrollment.isEnabled(agent.config)) {
            Supplier<List<CARoot>> roots =
                    () -> new ListCaRoots().run(raft.snapshot()).value().all();
            agent.tls.trustMesh(migration == null ? roots : migration.meshRoots(agent, roots));
        }
        GatewayFederation federation = gossip.federation();
        if (federation != null) {
            federation.readStatesFrom(raft::snapshot);
        }
        if (agent.config.node().devMode()) {
            // An in-memory log has no cluster ID, and is never shared with another process.
            gossip.advertiseCluster(agent.nodeId);
        }
        raft.onCluster(gossip::advertiseCluster);
        node.heartbeats()
                .members()
                .followStored(any -> gossip.advertise(StoredAgentsTag.TAG, any ? StoredAgentsTag.VALUE : ""));
        new TakeoverTag(raft, gossip, agent.timers).start();
        raft.onLeadership(new LeadershipTelemetry(agent.metrics));
        new ServerTelemetry(
                agent.metrics, agent.config.node().datacenter(), gossip.pools().lan(), node);
        ServiceTelemetry.install(agent.metrics, raft, agent.clock);
    }

    /** Builds the steps of the request chain that precede the server; see {@link AgentRouter}. */
    private static ServerCore routers(
            AgentContext agent,
            ServerNode node,
            @Nullable ServerNetwork network,
            @Nullable RelayedStreams relay,
            @Nullable MigrationModule migration) {
        RpcRateLimiter limiter = new RpcRateLimiter(
                () -> agent.current().requestLimits(),
                () -> node.consensus().leadership().leading(),
                agent.metrics,
                agent.clock);
        Router server = migration == null ? routerOf(agent.config, node) : migration.router();
        Router limited = new LimitedRouter(server, limiter);
        Calls calls =
                new Calls(limited, RateLimit.following(agent::current, RateLimit::ofRpcs), agent.metrics, agent.clock);
        String datacenter = agent.config.node().datacenter();
        Predicate<ServiceSpecificRequest> isRemote =
                read -> !read.datacenter().isEmpty() && !read.datacenter().equals(datacenter);
        Predicate<ServiceSpecificRequest> isForwarded = isRemote.or(read ->
                !read.options().allowStale() && !node.consensus().leadership().leading());
        // A standby has no state, so it cannot tell which tokens must stay in this datacenter.
        Predicate<ServiceSpecificRequest> isStreamed = isRemote.and(_ -> migration == null || !migration.relays());
        ServiceReads.Streams streams =
                relay == null ? null : new ServiceReads.Streams(relay, isStreamed, agent.timers, new Random());
        return new ServerCore(
                node,
                network,
                new ServiceReads(agent.config, calls, isForwarded, agent.clock, streams),
                limiter,
                new PeerPort(node, limited, agent.clock, agent.timers),
                migration);
    }

    private void open(ServerNetwork port, RelayedStreams relay, RuntimeConfig config, Metrics metrics) {
        Methods methods = ServerMethods.of(
                node,
                config.get(RpcKeys.ENABLE_STREAMING),
                (name, rateClass, method) ->
                        limited(name, rateClass, name.equals(ServerMethods.SUBSCRIBE) ? relay.around(method) : method));
        GrpcPort grpc = new GrpcPort(
                migration == null ? methods : migration.serverPort(methods),
                GrpcLimits.DEFAULT,
                GrpcTelemetry.ofServerPort(metrics));
        try {
            port.open(new LimitedCalls(node.calls(), limiter), node.snapshotHandler(), grpc);
        } catch (IOException e) {
            close();
            throw new UncheckedIOException("Failed to start RPC layer: " + e.getMessage(), e);
        }
    }

    private static PortLimits limits(RuntimeConfig now) {
        return new PortLimits(now.get(RpcKeys.HANDSHAKE_TIMEOUT), now.get(RpcKeys.MAX_CONNS_PER_CLIENT));
    }

    /**
     * Returns the router to the server. For tests of a dev agent, the environment variable
     * {@code PRAETOR_TEST_ROUTER=msgpack} encodes each call as an RPC message instead of passing records directly.
     */
    private static Router routerOf(RuntimeConfig config, ServerNode node) {
        if (config.node().devMode() && "msgpack".equals(System.getenv("PRAETOR_TEST_ROUTER"))) {
            return new MsgpackRouter(node.router());
        }
        return node.router();
    }

    private Method limited(String name, RateClass rateClass, Method method) {
        return new LimitedMethod(method, name, rateClass, limiter);
    }

    @Override
    public Router router() {
        return reads.router();
    }

    @Override
    public Methods publicMethods(Method dns, AgentMesh mesh) {
        return PublicMethods.ofServer(node, router(), dns, this::limited, mesh.methods(node));
    }

    @Override
    public SnapshotService snapshots() {
        return node.snapshots();
    }

    @Override
    public LocalPermissions permissions() {
        return node::permissionsOf;
    }

    @Override
    public Consensus consensus() {
        return node.consensus();
    }

    @Override
    public void close() {
        reads.close();
        // A server without a port runs in a test, where stopping it simulates a crash.
        if (network != null) {
            FinalHandover.run(node.consensus());
        }
        stop(node, network, migration);
    }

    private static void stop(ServerNode node, @Nullable ServerNetwork network, @Nullable MigrationModule migration) {
        LOG.info("consul server down");
        if (migration != null) {
            migration.close();
        }
        node.close();
        LOG.info("shutdown complete");
        if (network != null) {
            network.close();
        }
    }
}
