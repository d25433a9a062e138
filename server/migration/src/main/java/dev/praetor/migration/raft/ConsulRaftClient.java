package dev.praetor.migration.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.client.Dialer;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Sends Raft messages to Consul's servers. Thread-safe. Calls block, so make them on virtual threads.
 *
 * <p>Concurrent calls use separate connections, so a heartbeat never waits behind a snapshot. A timeout covers dialing,
 * sending and the response. After an {@link IOException}, the server may or may not have acted; nothing is retried.
 */
public final class ConsulRaftClient implements AutoCloseable {
    private static final int IDLE_CONNECTIONS_PER_SERVER = 2;

    private final Dialer dialer;
    private final RaftServer self;

    @GuardedBy("this")
    private final Map<ServerAddress, Deque<RaftConnection>> idle = new HashMap<>();

    @GuardedBy("this")
    private final Set<RaftConnection> busy = new HashSet<>();

    @GuardedBy("this")
    private boolean closed;

    /** Creates a client whose requests name {@code self} as the leader. */
    public ConsulRaftClient(Dialer dialer, RaftServer self) {
        this.dialer = dialer;
        this.self = self;
    }

    public RaftResponse appendEntries(ServerAddress to, AppendEntries request, Duration timeout) throws IOException {
        return call(to, "AppendEntries", RaftCodec.encode(self, request), InputStream.nullInputStream(), 0, timeout);
    }

    /**
     * Replaces the server's state, and returns once the server has loaded it.
     *
     * @param state a snapshot's {@code state.bin}; not closed
     */
    public RaftResponse installSnapshot(ServerAddress to, InstallSnapshot request, InputStream state, Duration timeout)
            throws IOException {
        return call(to, "InstallSnapshot", RaftCodec.encode(self, request), state, request.size(), timeout);
    }

    /** Makes the server start an election. The message has no term, so even a leader obeys it. */
    public void timeoutNow(ServerAddress to, Duration timeout) throws IOException {
        call(to, "TimeoutNow", RaftCodec.timeoutNow(self), InputStream.nullInputStream(), 0, timeout);
    }

    private RaftResponse call(
            ServerAddress to, String name, byte[] request, InputStream data, long size, Duration timeout)
            throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            RaftConnection connection = acquire(to, deadline);
            boolean reusable = false;
            try {
                RaftResponse response = connection.call(request, data, size, deadline);
                reusable = System.nanoTime() - deadline < 0;
                return response;
            } finally {
                release(to, connection, reusable);
            }
        } catch (IOException | RejectedExecutionException cause) {
            String reason = System.nanoTime() - deadline >= 0
                    ? "no response within " + timeout.toMillis() + " ms"
                    : cause.getMessage();
            throw new IOException(
                    name + " to " + to.nodeName() + " at " + to.hostAndPort() + " failed: " + reason, cause);
        }
    }

    private RaftConnection acquire(ServerAddress to, long deadline) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new IOException("interrupted");
        }
        RaftConnection reused = takeIdle(to);
        RaftConnection connection = reused != null ? reused : RaftConnection.open(dialer, to, deadline);
        synchronized (this) {
            if (closed) {
                connection.close();
                throw new IOException("the client is closed");
            }
            busy.add(connection);
        }
        return connection;
    }

    private synchronized @Nullable RaftConnection takeIdle(ServerAddress to) {
        idle.values().forEach(connections -> connections.removeIf(connection -> !connection.isOpen()));
        idle.values().removeIf(Deque::isEmpty);
        Deque<RaftConnection> connections = idle.get(to);
        return connections == null ? null : connections.pop();
    }

    private synchronized void release(ServerAddress to, RaftConnection connection, boolean reusable) {
        busy.remove(connection);
        if (closed || !reusable) {
            connection.abort();
            return;
        }
        Deque<RaftConnection> connections = idle.computeIfAbsent(to, _ -> new ArrayDeque<>());
        connections.push(connection);
        if (connections.size() > IDLE_CONNECTIONS_PER_SERVER) {
            connections.removeLast().close();
        }
    }

    /** Closes all connections and fails the calls in flight. No request is sent afterward. */
    @Override
    public synchronized void close() {
        closed = true;
        busy.forEach(RaftConnection::abort);
        idle.values().forEach(connections -> connections.forEach(RaftConnection::close));
        idle.clear();
    }
}
