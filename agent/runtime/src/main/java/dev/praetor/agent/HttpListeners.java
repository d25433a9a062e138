package dev.praetor.agent;

import dev.praetor.agent.Lifecycle.Start;
import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.audit.AuditLog;
import dev.praetor.agent.config.AuditConfig;
import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.NetworkKeys;
import dev.praetor.agent.http.BindErrors;
import dev.praetor.agent.http.HttpServer;
import dev.praetor.agent.http.InheritedSockets;
import dev.praetor.agent.http.LiveSettings;
import dev.praetor.agent.http.UnixSocketFile;
import dev.praetor.agent.start.StartException;
import dev.praetor.agent.telemetry.HttpTelemetry;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.tls.ServerTls;
import dev.praetor.rpc.Loops;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens and logs the TCP and Unix socket listeners of the HTTP API. Used only by the agent's owner. */
final class HttpListeners {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final String UNIX = "unix://";

    /** A listener's log fields. */
    private record Listener(String address, String network, String protocol) {}

    private final HttpServer server;
    private final UnixSocketFile owner;
    private final Supplier<ServerTls> tls;
    private final List<InetSocketAddress> httpAddresses = new ArrayList<>();
    private final List<InetSocketAddress> httpsAddresses = new ArrayList<>();
    private final List<Listener> opened = new ArrayList<>();
    private InheritedSockets inherited = InheritedSockets.none();

    private HttpListeners(HttpServer server, RuntimeConfig config, Supplier<ServerTls> tls) {
        this.server = server;
        this.owner = new UnixSocketFile(
                config.get(NetworkKeys.UNIX_SOCKETS_USER),
                config.get(NetworkKeys.UNIX_SOCKETS_GROUP),
                config.get(NetworkKeys.UNIX_SOCKETS_MODE));
        this.tls = tls;
    }

    /** Creates the HTTP server and its audit log. All routes must have been registered. */
    static HttpListeners install(AgentContext agent, LiveSettings settings) {
        AuditLog audit = new AuditLog(agent.permissions, agent.tokens::ofRequests, agent.metrics, agent.clock);
        agent.lifecycle.onStart(Start.LISTEN, () -> {
            try {
                audit.open(AuditConfig.of(agent.config.settings()));
            } catch (ConfigException | IOException e) {
                throw new StartException(String.valueOf(e.getMessage()));
            }
        });
        agent.lifecycle.onStop(Stop.AUDIT, audit::close);
        EventLoopGroup shared = null;
        if (!agent.config.node().server()) {
            Loops loops = agent.clientLoops();
            agent.lifecycle.onStop(Stop.RUNTIME, loops::close);
            shared = loops.group();
        }
        HttpTelemetry telemetry = new HttpTelemetry(agent.metrics, agent.access.defaults()::aclsEnabled);
        HttpServer server = new HttpServer(agent.routes, settings, telemetry, audit, agent.clock, shared);
        HttpListeners listeners = new HttpListeners(server, agent.config, agent.tls::https);
        server.setAccepting(false);
        agent.lifecycle.onStart(Start.LISTEN, () -> listeners.open(agent.config));
        agent.lifecycle.onStart(Start.SERVE, () -> server.setAccepting(true));
        agent.lifecycle.onStop(Stop.LISTEN, server::stopListening);
        agent.lifecycle.onStop(Stop.ANNOUNCE, listeners::logStopping);
        agent.lifecycle.onStop(Stop.TRANSPORTS, server::close);
        return listeners;
    }

    /** Stops accepting connections, and blocks until the requests in progress have their responses. */
    void drain() {
        server.drain();
    }

    EventLoopGroup loops() {
        return server.loops();
    }

    UnixSocketFile socketOwner() {
        return owner;
    }

    /** A server inherits no sockets, because it may start again in the same process, after it has closed them. */
    private void open(RuntimeConfig config) throws StartException {
        try {
            inherited = InheritedSockets.of(
                    config.node().server() ? Map.of() : System.getenv(),
                    ProcessHandle.current().pid());
        } catch (IOException e) {
            throw new StartException(String.valueOf(e.getMessage()));
        }
        server.inherit(inherited);
        open(config.network());
        if (!inherited.unused().isEmpty()) {
            throw new StartException("The service manager listens on " + String.join(", ", inherited.unused())
                    + ", which is not an HTTP or HTTPS address of this agent. Correct ListenStream in the socket unit");
        }
    }

    private void open(NetworkConfig network) throws StartException {
        for (String address : network.http()) {
            open(address, network.ports().http(), "http", null, httpAddresses);
        }
        for (String address : network.https()) {
            open(address, network.ports().https(), "https", tls, httpsAddresses);
        }
    }

    private void open(
            String address,
            int port,
            String protocol,
            @Nullable Supplier<ServerTls> security,
            List<InetSocketAddress> bound)
            throws StartException {
        if (address.startsWith(UNIX)) {
            String path = address.substring(UNIX.length());
            try {
                server.bind(Path.of(path), owner, security);
            } catch (IOException e) {
                throw new StartException(String.valueOf(e.getMessage()));
            }
            started(new Listener(path, "unix", protocol));
            return;
        }
        try {
            bound.add(server.bind(socketAddress(address, port), security));
        } catch (IOException e) {
            throw new StartException("listen tcp " + GoHostPort.join(address, port) + ": bind: " + BindErrors.reason(e)
                    + socketUnitHint(port));
        }
        started(new Listener(GoHostPort.join(address, port), "tcp", protocol));
    }

    /** A socket with the right port but another address is not inherited, and can keep the agent from binding its own. */
    private String socketUnitHint(int port) {
        return inherited.unused().stream()
                .filter(address -> address.endsWith(":" + port))
                .map(address ->
                        ". The service manager listens on " + address + "; check ListenStream in the socket unit")
                .findFirst()
                .orElse("");
    }

    private void started(Listener listener) {
        opened.add(listener);
        logListener(listener, "Starting server");
    }

    private static void logListener(Listener listener, String message) {
        LOG.atInfo()
                .addKeyValue("address", listener.address())
                .addKeyValue("network", listener.network())
                .addKeyValue("protocol", listener.protocol())
                .log(message);
    }

    /** Logs that the listeners are stopping. The HTTP server closes them. */
    private void logStopping() {
        opened.forEach(each -> logListener(each, "Stopping server"));
        if (!opened.isEmpty()) {
            LOG.info("Waiting for endpoints to shut down");
        }
    }

    private static InetSocketAddress socketAddress(String address, int port) {
        return new InetSocketAddress(GoAddress.of(address), port);
    }

    /** Returns the bound HTTP addresses. */
    List<InetSocketAddress> httpAddresses() {
        return List.copyOf(httpAddresses);
    }

    /** Returns the bound HTTPS addresses. */
    List<InetSocketAddress> httpsAddresses() {
        return List.copyOf(httpsAddresses);
    }
}
