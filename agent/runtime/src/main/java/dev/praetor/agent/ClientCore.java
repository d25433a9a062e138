package dev.praetor.agent;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.client.heartbeat.HeartbeatSender;
import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.agent.cluster.HeartbeatPool;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.RpcKeys;
import dev.praetor.agent.limit.Calls;
import dev.praetor.agent.limit.RateLimit;
import dev.praetor.agent.stream.ClientReads;
import dev.praetor.agent.stream.ConsulPeering;
import dev.praetor.agent.telemetry.GrpcTelemetry;
import dev.praetor.agent.xds.AgentMesh;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.metrics.Sample;
import dev.praetor.base.time.Time;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.registry.PublicMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.auth.RemoteSettings;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.ConnectionPool;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.client.PoolSettings;
import dev.praetor.rpc.client.SnapshotDialer;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.rpc.delivery.ClientRouter;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.rpc.delivery.PingedBases;
import dev.praetor.rpc.delivery.ServerClient;
import dev.praetor.rpc.delivery.ServerProbe;
import dev.praetor.rpc.delivery.TicketRouter;
import dev.praetor.rpc.select.Network;
import dev.praetor.rpc.select.ServerChoice;
import dev.praetor.rpc.select.ServerHealth;
import dev.praetor.rpc.select.ServerRebalancer;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.auth.remote.AclCalls;
import dev.praetor.server.auth.remote.RemoteTokenResolver;
import dev.praetor.server.members.GossipServers;
import dev.praetor.server.snapshot.SnapshotClient;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The core of a client agent, which forwards all RPCs to the servers of its datacenter. */
record ClientCore(
        Loops loops,
        ConnectionPool connectionPool,
        LeaderHold hold,
        ServerHealth health,
        ServerRebalancer rebalancer,
        ConsulPeering peering,
        ClientReads reads,
        SnapshotService snapshots,
        LocalPermissions permissions)
        implements Core {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final Logger clientLog = LoggerFactory.getLogger("agent.client");

    /** Starts forwarding RPCs. */
    static ClientCore start(AgentContext agent, GossipPools gossip) {
        RuntimeConfig config = agent.config;
        TransportSecurity security = agent.tls.internal();
        Time time = agent.host.time();
        Loops loops = agent.clientLoops();
        Dialer dialer =
                new Dialer(loops, security, GoAddress.of(config.network().bind()));
        HeartbeatPool heartbeats = gossip.heartbeats();
        ConnectionPool connectionPool =
                new ConnectionPool(dialer, heartbeats == null ? PoolSettings.CLIENT : PoolSettings.WITHOUT_GOSSIP);
        Random random = new Random();
        Timers timers = time.timers();
        Sample failures = agent.metrics.counter("client.rpc.failed");
        ServerChoice servers = heartbeats == null
                ? new GossipServers(
                        gossip.servers()::alive,
                        () -> gossip.pools().lan().members().size(),
                        server -> !security.usesTls(server),
                        random,
                        failures::increment)
                : heartbeats.start(new HeartbeatSender.Transport(
                        connectionPool, agent.tokens::ofAgent, time.clock(), timers, random, failures::increment));
        CallTimes times = new CallTimes(
                () -> agent.current().get(RpcKeys.CLIENT_TIMEOUT),
                config.get(RpcKeys.HOLD_TIMEOUT),
                config.queryTimes());
        LeaderHold hold = LeaderHold.ofClient(times.hold(), timers, agent.blocking, random);
        String datacenter = config.node().datacenter();
        ServerProbe probe = new ServerProbe(connectionPool);
        Sample switches = agent.metrics.counter("client.server_switches");
        ServerHealth health = new ServerHealth(
                servers,
                probe,
                new ServerHealth.Context(
                        Network.LAN, time.clock(), timers, agent.blocking, random, switches::increment));
        ServerRebalancer rebalancer = new ServerRebalancer(() -> List.of(health), probe::ping, timers, random);
        rebalancer.start();
        ServerClient direct = new ServerClient(connectionPool, health, times, time.clock());
        ClientRouter held = new ClientRouter(direct, hold);
        PingedBases bases = new PingedBases(held, gossip.servers()::areConsul, time.clock());
        ConsulPeering peering = new ConsulPeering(gossip.servers()::areConsul, dialer, health, times, timers);
        Calls calls = new Calls(
                new Delivery(datacenter, peering, new TicketRouter(held, datacenter, bases, hold), held),
                RateLimit.following(agent::current, RateLimit::ofRpcs),
                agent.metrics,
                time.clock());
        AccessDefaults defaults = agent.access.defaults();
        AclCalls aclCalls = new AclCalls(
                defaults.forLookups(held.untilOutage(health, time.clock())), datacenter, datacenter, agent.blocking);
        defaults.follow(gossip, aclCalls, agent.timers, agent.blocking);
        RemoteSettings acls = config.remoteAcls();
        Map<Boolean, RemoteTokenResolver> byPolicy = new ConcurrentHashMap<>();
        Function<Boolean, RemoteTokenResolver> tokens = policy -> byPolicy.computeIfAbsent(
                policy,
                allow -> new RemoteTokenResolver(
                        new RemoteSettings(allow, acls.downPolicy(), acls.ttls()),
                        aclCalls,
                        () -> AclLookup.EMPTY,
                        agent.access.observer(),
                        time.clock()));
        FirstServerGate gate = new FirstServerGate(
                token -> defaults.settled()
                        .then(_ -> tokens.apply(defaults.allowsByDefault()).of(token)),
                hold,
                () -> !gossip.servers().alive().isEmpty());
        if (config.remote().lan().isEmpty()
                || tokens.apply(defaults.hasAclPolicy() && defaults.allowsByDefault())
                        .allowsWhenDown()) {
            // An agent that is not about to join, or whose down policy allows, has no reason to wait.
            gate.open();
        }
        agent.timers.schedule(times.hold(), gate::endWait);
        calls.observe(gate);
        ClientReads reads = new ClientReads(
                config,
                new ClientReads.Context(datacenter, agent.permissions, agent.metrics, time.clock(), timers, random),
                new ClientReads.Servers(calls, dialer, health, probe),
                GrpcTelemetry.ofClient(agent.metrics));
        return new ClientCore(
                loops,
                connectionPool,
                hold,
                health,
                rebalancer,
                peering,
                reads,
                new SnapshotClient(health, new SnapshotDialer(dialer)::open, agent.blocking),
                gate);
    }

    @Override
    public Router router() {
        return reads.router();
    }

    @Override
    public Router dnsRouter() {
        return reads.dnsRouter();
    }

    @Override
    public boolean isDnsInOutage() {
        return reads.isInOutage();
    }

    @Override
    public Methods publicMethods(Method dns, AgentMesh mesh) {
        return PublicMethods.ofClient(router(), dns, mesh.methods(null));
    }

    @Override
    public @Nullable Consensus consensus() {
        return null;
    }

    @Override
    public void close() {
        clientLog.info("shutting down client");
        LOG.info("consul client down");
        reads.close();
        peering.close();
        rebalancer.close();
        health.close();
        hold.close();
        connectionPool.close();
        loops.close();
        LOG.info("shutdown complete");
    }
}
