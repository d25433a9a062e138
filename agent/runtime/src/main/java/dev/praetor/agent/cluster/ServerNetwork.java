package dev.praetor.agent.cluster;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.consensus.jraft.net.NetworkTransport;
import dev.praetor.consensus.jraft.net.PortDialer;
import dev.praetor.consensus.jraft.rpc.FilteredTransport;
import dev.praetor.consensus.jraft.rpc.MeasuredTransport;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.ChannelTakeover;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.SnapshotRpcHandler;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.ConnectionPool;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.client.PoolSettings;
import dev.praetor.rpc.client.SnapshotDialer;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.rpc.port.PortServices;
import dev.praetor.rpc.port.ServerPort;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.members.OldServers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A server's networking: its port, RPC connection pool and Raft transport. Created before the server, opened once the
 * server can handle requests, and closed after it. Owned by the agent.
 */
public final class ServerNetwork implements AutoCloseable {

    private final InetSocketAddress address;
    private final Supplier<PortLimits> limits;
    private final TransportSecurity security;
    private final RpcObserver observer;
    private final Loops loops = Loops.create(Runtime.getRuntime().availableProcessors());
    private final Dialer dialer;
    private final ConnectionPool connectionPool;
    private final @Nullable NetworkTransport raft;
    private final ServerLinks links;
    private final @Nullable GatewayFederation federation;
    private volatile @Nullable ServerPort port;
    private volatile UnaryOperator<ChannelTakeover> raftPort = UnaryOperator.identity();

    /**
     * Creates the components without binding or dialing.
     *
     * @param servers locates the other servers
     * @param limits called for each incoming connection
     * @param blocking resolves the host names of mesh gateways
     */
    public ServerNetwork(
            RuntimeConfig config,
            ServerLinks.Directory servers,
            Supplier<PortLimits> limits,
            TransportSecurity security,
            RpcObserver observer,
            Metrics metrics,
            @Nullable GatewayFederation federation,
            Executor blocking) {
        NetworkConfig network = config.network();
        address = new InetSocketAddress(
                GoAddress.of(network.bind()), network.ports().server());
        this.limits = limits;
        this.security = security;
        this.observer = observer;
        this.federation = federation;
        Dialer direct = new Dialer(loops, security, address.getAddress());
        dialer = federation == null ? direct : federation.route(direct, blocking);
        connectionPool = new ConnectionPool(dialer, PoolSettings.SERVER);
        raft = config.node().devMode()
                ? null
                : new NetworkTransport(
                        config.node().datacenter(),
                        id -> hostAndPort(servers.server(id)),
                        new PortDialer(dialer, (id, expected) -> servers.server(id)));
        links = new ServerLinks(
                connectionPool,
                new SnapshotDialer(dialer)::open,
                servers,
                raft == null
                        ? null
                        : new FilteredTransport(new MeasuredTransport(raft, metrics), new OldServers(servers)),
                this::hasHandshakeBacklog);
    }

    private boolean hasHandshakeBacklog() {
        ServerPort opened = port;
        return opened != null && opened.hasHandshakeBacklog();
    }

    private static String hostAndPort(@Nullable ServerAddress server) {
        return server == null ? "" : server.hostAndPort();
    }

    public Dialer dialer() {
        return dialer;
    }

    /** Returns the links to other servers. */
    public ServerLinks links() {
        return links;
    }

    /** Wraps the handler of Raft connections. Call it before {@link #open}. */
    public void wrapRaftPort(UnaryOperator<ChannelTakeover> wrapper) {
        raftPort = wrapper;
    }

    /**
     * Opens the port.
     *
     * @param handler handles RPCs
     * @param snapshots handles snapshot connections
     * @param grpc handles gRPC connections
     * @throws IOException if the address cannot be bound
     */
    public void open(CallHandler handler, SnapshotRpcHandler snapshots, ChannelTakeover grpc) throws IOException {
        PortServices services = new PortServices(handler)
                .snapshots(snapshots)
                .takeover(PortProtocol.GRPC, grpc)
                .servers(links.servers()::hasServerAt);
        NetworkTransport transport = raft;
        if (transport != null) {
            services.takeover(PortProtocol.RAFT, raftPort.apply((channel, _) -> transport.accept(channel)));
        }
        if (federation != null) {
            federation.serve(services);
        }
        ServerPort opened = new ServerPort(loops, services, limits, security, observer);
        port = opened;
        opened.bind(address);
    }

    /** Closes the port and all connections. Blocks until that is done. Idempotent. */
    @Override
    public void close() {
        ServerPort opened = port;
        if (opened != null) {
            opened.close();
        }
        if (raft != null) {
            raft.close();
        }
        connectionPool.close();
        loops.close();
    }
}
