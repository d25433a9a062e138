package dev.praetor.grpc.http2;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the connections and the memory of a port, in total and for each client address.
 *
 * <p>Connections and requests may fill only three quarters of a limit, so calls that were accepted have room for their
 * responses. A response that many connections send is one array and counts once toward the total. Methods return the
 * reason for a rejection, or {@code null} on success. Thread-safe.
 */
final class PortBudget {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.grpc-api.internal");

    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

    private final int connectionsPerClient;
    private final HeapPool memory;

    @GuardedBy("this")
    private final Map<String, Client> clients = new HashMap<>();

    @GuardedBy("this")
    private final IdentityHashMap<byte[], Integer> responses = new IdentityHashMap<>();

    @GuardedBy("this")
    private long nextLogNanos = System.nanoTime();

    /** The usage of one client address. */
    private static final class Client {

        private int connections;
        private long used;
    }

    PortBudget(GrpcLimits limits) {
        this.connectionsPerClient = limits.connectionsPerClient();
        this.memory = HeapPool.of(HeapShare.GRPC_SERVER_PORT, limits.memory());
    }

    /** Returns the key under which a connection is counted. All Unix socket clients share one key. */
    static String clientOf(InetSocketAddress remote) {
        InetAddress address = remote.getAddress();
        return address == null ? "Unix sockets" : GoAddress.text(address);
    }

    /** Counts a new connection and its initial memory. */
    synchronized @Nullable Status connect(String address, long bytes) {
        Client known = clients.get(address);
        if (known != null && connectionsPerClient > 0 && known.connections >= connectionsPerClient) {
            return reject("too many gRPC connections from " + address + ": the limit is " + connectionsPerClient
                    + "; set limits.grpc_max_conns_per_client higher to raise it");
        }
        Status rejection = charge(address, bytes, bytes, true);
        if (rejection == null) {
            client(address).connections++;
        }
        return rejection;
    }

    synchronized void disconnect(String address, long bytes) {
        client(address).connections--;
        refund(address, bytes, bytes);
    }

    /**
     * Reserves memory.
     *
     * @param request whether it is for a request rather than a response
     */
    synchronized @Nullable Status reserve(String address, long bytes, boolean request) {
        return charge(address, bytes, bytes, request);
    }

    synchronized void release(String address, long bytes) {
        refund(address, bytes, bytes);
    }

    /** Counts a response for one more connection. */
    synchronized @Nullable Status retain(String address, byte[] response) {
        Status rejection =
                charge(address, response.length, responses.containsKey(response) ? 0 : response.length, false);
        if (rejection == null) {
            responses.merge(response, 1, Integer::sum);
        }
        return rejection;
    }

    synchronized void release(String address, byte[] response) {
        Integer left = responses.computeIfPresent(response, (_, count) -> count == 1 ? null : count - 1);
        refund(address, response.length, left == null ? response.length : 0);
    }

    /** Returns the bytes that all connections hold. */
    long used() {
        return memory.reserved();
    }

    @GuardedBy("this")
    private @Nullable Status charge(String address, long clientBytes, long totalBytes, boolean request) {
        long allowed = request ? memory.limit() / 4 * 3 : memory.limit();
        Client known = clients.get(address);
        if ((known == null ? 0 : known.used) + clientBytes > allowed / 2) {
            return memoryExceeded("calls from " + address, allowed / 2 + " bytes");
        }
        if (totalBytes > 0 && used() + totalBytes > allowed) {
            return memoryExceeded("all calls", allowed + " bytes");
        }
        if (!memory.tryReserve(totalBytes, totalBytes)) {
            return memoryExceeded("all calls", memory.describeLimit());
        }
        client(address).used += clientBytes;
        return null;
    }

    @GuardedBy("this")
    private void refund(String address, long clientBytes, long totalBytes) {
        Client client = client(address);
        client.used -= clientBytes;
        memory.release(totalBytes);
        if (client.connections == 0 && client.used == 0) {
            clients.remove(address);
        }
    }

    @GuardedBy("this")
    private Client client(String address) {
        return clients.computeIfAbsent(address, _ -> new Client());
    }

    @GuardedBy("this")
    private Status memoryExceeded(String calls, String limit) {
        return reject("gRPC memory limit exceeded: " + calls + " may hold " + limit
                + "; try again later or give the agent a larger heap");
    }

    @GuardedBy("this")
    private Status reject(String reason) {
        long now = System.nanoTime();
        if (now - nextLogNanos >= 0) {
            nextLogNanos = now + LOG_INTERVAL.toNanos();
            LOG.atWarn().addKeyValue("reason", reason).log("rejecting gRPC clients");
        }
        return new Status(Code.RESOURCE_EXHAUSTED, reason);
    }
}
