package dev.praetor.cli.command.connect.proxy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import java.io.EOFException;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The running listeners. A configuration change replaces only those that it affects. Thread-safe. */
final class Proxy implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("connect.proxy");
    private static final int BACKLOG = 4096;
    private static final long ACCEPT_RETRY_MILLIS = 100;

    private record Listener(ServerSocket socket, Thread thread) {}

    private final ConsulClient agent;

    @GuardedBy("this")
    private final Map<ProxyConfig.Route, Listener> listeners = new HashMap<>();

    @GuardedBy("this")
    private @Nullable Connections connections;

    @GuardedBy("this")
    private boolean closed;

    Proxy(ConsulClient agent) {
        this.agent = agent;
    }

    /**
     * Applies a configuration. Open connections continue.
     *
     * @throws IOException if a port cannot be bound; the other listeners run regardless
     */
    synchronized void configure(ProxyConfig config) throws IOException {
        if (closed) {
            return;
        }
        if (connections == null || !connections.service().equals(config.service())) {
            stop();
            connections = new Connections(agent, config.service(), ServiceTls.watch(agent, config.service()));
        }
        Connections serving = connections;
        List<ProxyConfig.Route> routes = config.routes();
        for (ProxyConfig.Route route : List.copyOf(listeners.keySet())) {
            if (!routes.contains(route)) {
                stop(route);
            }
        }
        IOException failure = null;
        for (ProxyConfig.Route route : routes) {
            try {
                if (!listeners.containsKey(route)) {
                    listeners.put(route, listen(route, serving));
                }
            } catch (IOException e) {
                failure = new IOException("listen tcp " + route.bind() + ": " + e.getMessage(), e);
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private static Listener listen(ProxyConfig.Route route, Connections connections) throws IOException {
        boolean inbound = route instanceof ProxyConfig.Inbound;
        ServerSocket socket = new ServerSocket();
        try {
            socket.bind(route.bind().resolve(inbound ? "0.0.0.0" : "127.0.0.1"), BACKLOG);
        } catch (IOException e) {
            Relay.close(socket);
            throw e;
        }
        String name =
                route instanceof ProxyConfig.Upstream upstream ? "upstream " + upstream.name() : "public listener";
        LOG.atInfo()
                .addKeyValue("listener", name)
                .addKeyValue("bind_addr", route.bind())
                .log("Starting listener");
        return new Listener(socket, Thread.startVirtualThread(() -> accept(socket, name, route, connections)));
    }

    private static void accept(ServerSocket socket, String name, ProxyConfig.Route route, Connections connections) {
        try {
            connections.tls().awaitReady();
            while (!socket.isClosed()) {
                try {
                    Socket accepted = socket.accept();
                    Thread.startVirtualThread(() -> serve(accepted, name, route, connections));
                } catch (IOException e) {
                    // Closing the listener interrupts this pause, so only real failures are logged.
                    Thread.sleep(ACCEPT_RETRY_MILLIS);
                    LOG.atError()
                            .addKeyValue("listener", name)
                            .addKeyValue("error", e.getMessage())
                            .log("accept failed");
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private static void serve(Socket accepted, String name, ProxyConfig.Route route, Connections connections) {
        try (accepted) {
            connections.serve(route, accepted);
        } catch (IOException | ClientException e) {
            // The agent's TCP check connects and sends nothing.
            boolean probe = e instanceof SSLException && e.getCause() instanceof EOFException;
            LOG.atLevel(probe ? Level.DEBUG : Level.ERROR)
                    .addKeyValue("listener", name)
                    .addKeyValue("error", e.getMessage())
                    .log("connection failed");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    @GuardedBy("this")
    private void stop(ProxyConfig.Route route) {
        Listener listener = Objects.requireNonNull(listeners.remove(route));
        listener.thread().interrupt();
        Relay.close(listener.socket());
    }

    @GuardedBy("this")
    private void stop() {
        for (ProxyConfig.Route route : List.copyOf(listeners.keySet())) {
            stop(route);
        }
        if (connections != null) {
            connections.tls().close();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        stop();
    }
}
