package dev.praetor.agent;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.Lifecycle.Start;
import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.HttpKeys;
import dev.praetor.agent.config.key.RpcKeys;
import dev.praetor.agent.dns.edge.DnsServer;
import dev.praetor.agent.grpc.DnsQuery;
import dev.praetor.agent.grpc.GrpcServer;
import dev.praetor.agent.grpc.PeerAcceptor;
import dev.praetor.agent.http.BindErrors;
import dev.praetor.agent.start.StartException;
import dev.praetor.agent.telemetry.GrpcTelemetry;
import dev.praetor.agent.xds.AgentMesh;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.tls.ServerTls;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.http2.GrpcLimits;
import dev.praetor.grpc.http2.GrpcPort;
import dev.praetor.grpc.http2.PendingConnections;
import dev.praetor.grpc.peering.PeerPort;
import dev.praetor.rpc.ChannelTakeover;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and logs the gRPC listeners: {@code ports.grpc} for plaintext and {@code ports.grpc_tls} for TLS (config.md
 * section 2). A disabled port costs nothing, and an unused port only its listener. Used only by the agent's owner.
 */
final class GrpcPorts {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final String UNIX = "unix://";

    private final AgentContext agent;
    private final RuntimeConfig config;
    private final HttpListeners http;
    private final Supplier<Methods> methods;

    @GuardedBy("this")
    private @Nullable ChannelTakeover peerService;

    @GuardedBy("this")
    private @Nullable PendingConnections pending;

    private @Nullable GrpcServer server;

    @GuardedBy("this")
    private @Nullable ChannelTakeover service;

    private GrpcPorts(AgentContext agent, HttpListeners http, Supplier<Methods> methods) {
        this.agent = agent;
        this.config = agent.config;
        this.http = http;
        this.methods = methods;
    }

    /** The ports share the event loops of the HTTP API, and create their methods on the first connection. */
    static void install(AgentContext agent, HttpListeners http, DnsServer dns, AgentMesh mesh) {
        Supplier<Methods> methods =
                () -> agent.core.created().publicMethods(new DnsQuery(dns, agent.tokens::ofGrpcDns), mesh);
        GrpcPorts ports = new GrpcPorts(agent, http, methods);
        agent.lifecycle.onStart(Start.SERVE, () -> ports.open(mesh));
        agent.lifecycle.onStop(Stop.SERVICES, ports::close);
    }

    private void open(AgentMesh mesh) throws StartException {
        NetworkConfig network = config.network();
        open(network.grpc(), network.ports().grpc(), "grpc", null);
        open(network.grpcTls(), network.ports().grpcTls(), "grpc_tls", () -> {
            mesh.onTlsConnection();
            return agent.tls.grpc();
        });
    }

    private void open(List<String> addresses, int port, String name, @Nullable Supplier<ServerTls> security)
            throws StartException {
        for (String address : addresses) {
            if (server == null) {
                server =
                        new GrpcServer(http.loops(), this::service, () -> config.get(HttpKeys.HTTPS_HANDSHAKE_TIMEOUT));
                server.acceptPeers(this::peerAcceptor);
            }
            boolean unix = address.startsWith(UNIX);
            String displayAddress = unix ? address.substring(UNIX.length()) : GoHostPort.join(address, port);
            try {
                if (unix) {
                    server.bind(Path.of(displayAddress), http.socketOwner(), security);
                } else {
                    server.bind(new InetSocketAddress(GoAddress.of(address), port), security);
                }
            } catch (IOException e) {
                throw new StartException(
                        unix
                                ? String.valueOf(e.getMessage())
                                : "listen tcp " + displayAddress + ": bind: " + BindErrors.reason(e));
            }
            LOG.atInfo()
                    .addKeyValue("port_name", name)
                    .addKeyValue("address", displayAddress)
                    .addKeyValue("network", unix ? "unix" : "tcp")
                    .log("Started gRPC listeners");
        }
    }

    private synchronized ChannelTakeover service() {
        ChannelTakeover created = service;
        if (created == null) {
            created = unlessStandby(new GrpcPort(methods.get(), limits(), GrpcTelemetry.ofPublicPorts(agent.metrics)));
            service = created;
        }
        return created;
    }

    private @Nullable PeerAcceptor peerAcceptor() {
        PeerPort port = agent.core.created().peerPort();
        if (port == null) {
            return null;
        }
        MigrationModule migration = agent.core.created().migration();
        return new PeerAcceptor(
                port,
                this::pending,
                () -> peerService(port),
                migration == null ? null : (channel, local) -> migration.peers().accept(channel, port::isReady, local));
    }

    private synchronized PendingConnections pending() {
        PendingConnections created = pending;
        if (created == null) {
            created = new PendingConnections(limits());
            pending = created;
        }
        return created;
    }

    private synchronized ChannelTakeover peerService(PeerPort port) {
        ChannelTakeover created = peerService;
        if (created == null) {
            created = unlessStandby(new GrpcPort(port.methods(), limits()));
            peerService = created;
        }
        return created;
    }

    private ChannelTakeover unlessStandby(GrpcPort port) {
        MigrationModule migration = agent.core.created().migration();
        return migration == null ? port : migration.externalPort(port, limits());
    }

    private GrpcLimits limits() {
        GrpcLimits defaults = GrpcLimits.DEFAULT;
        Duration handshake = config.get(HttpKeys.HTTPS_HANDSHAKE_TIMEOUT);
        return defaults.withTimeouts(
                        defaults.stallTimeout(),
                        config.settings().get(RpcKeys.GRPC_KEEPALIVE_INTERVAL),
                        config.settings().get(RpcKeys.GRPC_KEEPALIVE_TIMEOUT))
                // The preface follows the TLS handshake.
                .withPreface(handshake.compareTo(defaults.preface()) > 0 ? handshake : defaults.preface())
                .withConnectionsPerClient(connectionsPerClient())
                // A separate budget keeps these ports from crowding out the client agents on the server port.
                .withMemory(HeapShare.GRPC_PORTS.bytes());
    }

    /** Released versions raise the limit through the HTTP setting, so that still applies unless the gRPC one is set. */
    private int connectionsPerClient() {
        int connections = Math.max(config.get(RpcKeys.GRPC_MAX_CONNS_PER_CLIENT), 0);
        if (config.settings().has(RpcKeys.GRPC_MAX_CONNS_PER_CLIENT)) {
            return connections;
        }
        int httpConnections = config.get(HttpKeys.MAX_CONNS_PER_CLIENT);
        return httpConnections <= 0 ? 0 : Math.max(connections, httpConnections);
    }

    private void close() {
        if (server != null) {
            server.close();
        }
    }
}
