package dev.praetor.agent;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.acl.ServerPermissions;
import dev.praetor.agent.autoconfig.ServerEnrollment;
import dev.praetor.agent.cluster.GatewayFederation;
import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.agent.cluster.ServerNetwork;
import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.ServerConfig;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.agent.join.FirstStart;
import dev.praetor.agent.limit.LimitedCalls;
import dev.praetor.agent.limit.LimitedMethod;
import dev.praetor.agent.limit.LimitedRouter;
import dev.praetor.agent.limit.RateLimit;
import dev.praetor.agent.limit.RpcRateLimiter;
import dev.praetor.agent.limit.ThrottledRouter;
import dev.praetor.agent.stream.RelayedStreams;
import dev.praetor.agent.telemetry.CallTelemetry;
import dev.praetor.agent.telemetry.GrpcTelemetry;
import dev.praetor.agent.telemetry.LeaderTelemetry;
import dev.praetor.agent.telemetry.LeadershipTelemetry;
import dev.praetor.agent.telemetry.LogTelemetry;
import dev.praetor.agent.telemetry.RpcTelemetry;
import dev.praetor.agent.telemetry.ServerTelemetry;
import dev.praetor.agent.xds.AgentMesh;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.consensus.Consensus;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.http2.GrpcLimits;
import dev.praetor.grpc.http2.GrpcPort;
import dev.praetor.grpc.peering.LeaderStreams;
import dev.praetor.grpc.peering.PeerPort;
import dev.praetor.grpc.registry.PublicMethods;
import dev.praetor.grpc.registry.ServerMethods;
import dev.praetor.model.connect.CARoot;
import dev.praetor.protocol.RateClass;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.settings.Enrollment;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.server.ServerNode;
import dev.praetor.server.endpoint.join.LocalEnrollment;
import dev.praetor.server.route.MsgpackRouter;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.state.connect.ListCaRoots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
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
        Router router,
        RpcRateLimiter limiter,
        PeerPort peerPort,
        @Nullable MigrationModule migration)
        implements Core {

    private static final Logger log = LoggerFactory.getLogger("agent");

    /**
     * Starts a server. Blocks while reading the Raft log.
     *
     * @throws UncheckedIOException with Consul's message, if the port cannot be bound
     */
    static ServerCore start(AgentContext agent, GossipPools gossip) {
        RuntimeConfig config = agent.config;
        Metrics metrics = agent.metrics;
        boolean enrollmentEnabled = ServerEnrollment.isEnabled(config);
        Enrollment enrollment = enrollmentEnabled
                ? new ServerEnrollment(config, agent.tls, gossip.pools().lan(), agent.host.time(), agent.blocking)
                : Enrollment.NONE;
        LocalEnrollment enrolled = FirstStart.enrollment(config, agent::inherited);
        GatewayFederation federation = gossip.federation();
        ServerNetwork network = agent.host.environment().hasServerPorts()
                ? new ServerNetwork(
                        config,
                        gossip.servers(),
                        () -> limits(agent.current().consensus()),
                        agent.tls.internal(),
                        new RpcTelemetry(metrics),
                        metrics,
                        federation,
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
                    ? new MigrationModule(agent, settings, gossip, network)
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
                                    agent.host.fatal());
        } catch (RuntimeException failure) {
            if (network != null) {
                network.close();
            }
            throw failure;
        }
        try {
            ClusterSettingsModule.prepare(agent, node, config).run();
        } catch (ConfigException invalidEnvironment) {
            stop(node, network, migration);
            throw new IllegalArgumentException(invalidEnvironment.text(), invalidEnvironment);
        }
        // Until there is a leader, the state may not show an agent that already has the name.
        gossip.reserveAgentlessName(
                () -> !node.consensus().leadership().leaderId().isEmpty()
                        && node.agentless().isNameReserved(node.consensus().snapshot()));
        if (enrollmentEnabled) {
            Supplier<List<CARoot>> roots = () ->
                    new ListCaRoots().run(node.consensus().snapshot()).value().all();
            agent.tls.trustMesh(migration == null ? roots : migration.meshRoots(agent, roots));
        }
        if (federation != null) {
            federation.readStatesFrom(node.consensus()::snapshot);
        }
        RpcRateLimiter limiter = new RpcRateLimiter(
                () -> agent.current().requestLimits(),
                () -> node.consensus().leadership().leading(),
                metrics,
                agent.clock);
        node.observeCalls(new CallTelemetry(
                metrics,
                config.node().datacenter(),
                () -> node.consensus().leadership().leading()));
        Router limited = new LimitedRouter(migration == null ? routerOf(config, node) : migration.router(), limiter);
        Router router = new ThrottledRouter(
                limited, RateLimit.following(agent::current, RateLimit::ofRpcs), metrics, agent.clock);
        ServerCore core = new ServerCore(
                node, network, router, limiter, new PeerPort(node, limited, agent.clock, agent.timers), migration);
        node.peering().attach(config.settings().get(MeshKeys.PEERING_ENABLED), LeaderStreams::new);
        if (enrolled != null) {
            node.join().enable(enrolled);
        }
        node.consensus().onLeadership(new LeadershipTelemetry(metrics));
        if (config.node().devMode()) {
            // An in-memory log is never shared with another process.
            gossip.advertiseCluster(agent.nodeId);
        }
        node.consensus().onCluster(gossip::advertiseCluster);
        new ServerTelemetry(metrics, config.node().datacenter(), gossip.pools().lan(), node);
        if (network != null) {
            core.open(network, config, metrics);
        }
        return core;
    }

    private void open(ServerNetwork port, RuntimeConfig config, Metrics metrics) {
        Methods methods = ServerMethods.of(
                node,
                config.consensus().streaming(),
                (name, rateClass, method) -> limited(
                        name,
                        rateClass,
                        name.equals(ServerMethods.SUBSCRIBE)
                                ? new RelayedStreams(
                                        method, config.node().datacenter(), node.datacenters()::servers, port.dialer())
                                : method));
        GrpcPort grpc = new GrpcPort(methods, GrpcLimits.DEFAULT, GrpcTelemetry.ofServerPort(metrics));
        try {
            port.open(
                    new LimitedCalls(node.calls(), limiter),
                    node.snapshotHandler(),
                    migration == null ? grpc : migration.serverPort(grpc));
        } catch (IOException e) {
            close();
            throw new UncheckedIOException("Failed to start RPC layer: " + e.getMessage(), e);
        }
    }

    private static PortLimits limits(ServerConfig now) {
        return new PortLimits(now.rpcHandshakeTimeout(), now.rpcConnectionsPerClient());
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
    public Methods publicMethods(Method dns, AgentMesh mesh) {
        return PublicMethods.ofServer(node, router, dns, this::limited, mesh.methods(node));
    }

    @Override
    public SnapshotService snapshots() {
        return node.snapshots();
    }

    @Override
    public LocalPermissions permissions() {
        return new ServerPermissions(node.tokenResolver());
    }

    @Override
    public Consensus consensus() {
        return node.consensus();
    }

    @Override
    public void close() {
        stop(node, network, migration);
    }

    private static void stop(ServerNode node, @Nullable ServerNetwork network, @Nullable MigrationModule migration) {
        log.info("consul server down");
        if (migration != null) {
            migration.close();
        }
        node.close();
        log.info("shutdown complete");
        if (network != null) {
            network.close();
        }
    }
}
