package dev.praetor.grpc.discovery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.server.ServerNode;
import dev.praetor.server.autopilot.AutopilotOverview;
import dev.praetor.server.autopilot.KnownServer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Tracks the ready servers and notifies listeners when the list changes. Thread-safe. */
public final class ReadyServers {

    private final ServerNode node;

    @GuardedBy("this")
    private final Set<Consumer<List<ReadyServer>>> listeners = new LinkedHashSet<>();

    @GuardedBy("this")
    private List<ReadyServer> servers = List.of();

    private ReadyServers(ServerNode node) {
        this.node = node;
    }

    /** Starts tracking the servers that the given server knows. */
    public static ReadyServers of(ServerNode node) {
        ReadyServers tracker = new ReadyServers(node);
        node.onServerHealth(tracker::update);
        tracker.update(node.serverHealth());
        return tracker;
    }

    private synchronized void update(AutopilotOverview overview) {
        List<ReadyServer> ready = overview.servers().values().stream()
                .filter(AutopilotOverview.Server::isReady)
                .map(server -> ready(server.known()))
                .toList();
        if (!ready.equals(servers)) {
            servers = ready;
            listeners.forEach(listener -> listener.accept(ready));
        }
    }

    private ReadyServer ready(KnownServer server) {
        String address = host(server.address());
        return new ReadyServer(
                server.id(), address, node.addresses(server.name()).getOrDefault("wan", address), server.version());
    }

    /** Returns the host of an address, without brackets for IPv6. */
    private static String host(String address) {
        String host = address.substring(0, Math.max(0, address.lastIndexOf(':')));
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /** Adds a listener, which receives the current list (unless it is empty) and every change. */
    synchronized void add(Consumer<List<ReadyServer>> listener) {
        listeners.add(listener);
        if (!servers.isEmpty()) {
            listener.accept(servers);
        }
    }

    synchronized void remove(Consumer<List<ReadyServer>> listener) {
        listeners.remove(listener);
    }
}
