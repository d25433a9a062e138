package dev.praetor.agent.http;

import java.net.InetSocketAddress;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Counts connections per client address ({@code limits.http_max_conns_per_client}). As in Consul, all Unix socket
 * clients count as one address. Thread-safe.
 */
final class ConnectionLimits {
    private final LiveSettings settings;
    private final ConcurrentMap<Object, Integer> counts = new ConcurrentHashMap<>();

    ConnectionLimits(LiveSettings settings) {
        this.settings = settings;
    }

    /**
     * Counts a new connection, or returns false if the address is at its limit. A counted connection must be released.
     */
    boolean acquire(InetSocketAddress remote) {
        int limit = settings.get().maxConnectionsPerClient();
        boolean[] accepted = new boolean[1];
        counts.compute(client(remote), (ignored, before) -> {
            int count = before == null ? 0 : before;
            accepted[0] = limit <= 0 || count < limit;
            return accepted[0] ? Integer.valueOf(count + 1) : before;
        });
        return accepted[0];
    }

    void release(InetSocketAddress remote) {
        counts.computeIfPresent(client(remote), (ignored, count) -> count == 1 ? null : Integer.valueOf(count - 1));
    }

    private static Object client(InetSocketAddress remote) {
        return remote.getAddress() == null ? "" : remote.getAddress();
    }
}
