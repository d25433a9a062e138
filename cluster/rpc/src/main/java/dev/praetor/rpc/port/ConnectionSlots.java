package dev.praetor.rpc.port;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import java.net.InetAddress;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * Limits the connections of each client, and the memory of all connections.
 *
 * <p>A client is a source address, until a connection proves that it comes from an enrolled node. From then on it counts
 * against that node, because thousands of agents may share the address of a NAT gateway or a load balancer. Exempting
 * such connections instead would let one node's certificate exhaust the server.
 *
 * <p>Thread-safe. A {@link Slot} is confined to its connection's event loop.
 */
final class ConnectionSlots {

    /** The size in bytes of an idle connection with a yamux session and one stream. */
    static final int CONNECTION_BYTES = 4 * 1024;

    /** What TLS adds, in bytes. Half of it is the client's certificate, which the JDK keeps in parsed form. */
    static final int TLS_BYTES = 14 * 1024;

    private static final String TOO_MANY = "rejecting RPC conn from because rpc_max_conns_per_client exceeded";

    /** The keys are addresses and node names. */
    private final ConcurrentMap<Object, Integer> counts = new ConcurrentHashMap<>();

    private final HeapPool memory;

    ConnectionSlots(HeapPool memory) {
        this.memory = memory;
    }

    /**
     * Returns a slot that holds nothing yet.
     *
     * @param limit the connections per client; zero or less for no limit
     * @param server whether the connection comes from a server's address, and so may exceed the memory limit
     */
    Slot newSlot(int limit, boolean server) {
        return new Slot(limit, server);
    }

    /** Returns the number of connections that count against an address. */
    int of(InetAddress client) {
        return counts.getOrDefault(client, 0);
    }

    private boolean acquire(Object client, int limit) {
        boolean[] accepted = new boolean[1];
        counts.compute(client, (_, before) -> {
            int count = before == null ? 0 : before;
            accepted[0] = limit <= 0 || count < limit;
            return accepted[0] ? Integer.valueOf(count + 1) : before;
        });
        return accepted[0];
    }

    private void release(@Nullable Object client) {
        if (client != null) {
            counts.computeIfPresent(client, (_, count) -> count == 1 ? null : Integer.valueOf(count - 1));
        }
    }

    /** One connection's share of the limits. Methods return the reason for a rejection, or {@code null} on success. */
    final class Slot {

        private final int limit;
        private final boolean server;
        private @Nullable Object client;
        private long bytes;
        private boolean closed;

        private Slot(int limit, boolean server) {
            this.limit = limit;
            this.server = server;
        }

        boolean isServer() {
            return server;
        }

        /** Counts a new connection. */
        @Nullable
        String open(InetAddress address) {
            String rejection = countAgainst(address);
            return rejection == null ? resize(CONNECTION_BYTES) : rejection;
        }

        /** Counts the connection against the node whose certificate it has presented, instead of its address. */
        @Nullable
        String moveTo(String node) {
            return countAgainst(node);
        }

        private @Nullable String countAgainst(Object owner) {
            if (closed) {
                return null;
            }
            if (!acquire(owner, limit)) {
                return TOO_MANY;
            }
            release(client);
            client = owner;
            return null;
        }

        @Nullable
        String startTls() {
            return resize(CONNECTION_BYTES + TLS_BYTES);
        }

        /** Stops counting the memory that gRPC counts itself, which is all but the client's certificate. */
        void handToGrpc() {
            resize(bytes > CONNECTION_BYTES ? TLS_BYTES / 2 : 0);
        }

        /** Only the pool's own limit applies, because other full pools must not keep agents from their heartbeats. */
        private @Nullable String resize(long size) {
            if (closed) {
                return null;
            }
            if (size > bytes && !server && memory.reserved() + size - bytes > memory.limit()) {
                return "rejecting RPC connections, because they use the limit of " + memory.limit() + " bytes; "
                        + HeapShare.REMEDY;
            }
            memory.add(size - bytes);
            bytes = size;
            return null;
        }

        /** Releases everything. Idempotent. */
        void close() {
            resize(0);
            release(client);
            client = null;
            closed = true;
        }
    }
}
