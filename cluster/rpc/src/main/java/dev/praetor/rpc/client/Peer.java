package dev.praetor.rpc.client;

import dev.praetor.base.reply.Outcome;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.ServerAddress;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * All calls to one server from one event loop: the current connection, the connections that are draining, and the calls
 * waiting for a connection. Confined to that event loop.
 */
final class Peer {

    /** The limit on calls waiting for a connection or a stream. */
    private static final int MAX_WAITING = 16_384;

    /** A full connection is replaced only while there are fewer than this many, including those that are draining. */
    private static final int MAX_CONNECTIONS = 3;

    private final ConnectionPool pool;
    private final ServerAddress server;
    private final EventLoop loop;
    private final Dialer dialer;
    private final Limits settings;
    private final Deque<PendingCall> waiting = new ArrayDeque<>();
    private final Set<PooledConnection> connections = new HashSet<>();
    private final Deadlines deadlines;
    private @Nullable PooledConnection current;
    private @Nullable Future<?> idleTimer;
    /** The dial that the waiting calls depend on. */
    private @Nullable Attempt dialing;

    private boolean serving;
    private boolean closed;

    Peer(ConnectionPool pool, ServerAddress server, EventLoop loop, Dialer dialer, Limits settings) {
        this.pool = pool;
        this.server = server;
        this.loop = loop;
        this.dialer = dialer;
        this.settings = settings;
        this.deadlines = new Deadlines(loop, this::expired);
    }

    /** Runs a task on the event loop. Returns false if the loop has shut down, which closes all connections. */
    boolean run(Runnable task) {
        if (loop.inEventLoop()) {
            task.run();
            return true;
        }
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException shutDown) {
            return false;
        }
    }

    EventLoop loop() {
        return loop;
    }

    Limits settings() {
        return settings;
    }

    /** Starts a call now, or as soon as there is a connection. */
    void submit(PendingCall call) {
        if (closed) {
            // This peer was closed as idle after the pool lookup, and may have been replaced.
            pool.resubmit(call);
            return;
        }
        if (waiting.size() >= MAX_WAITING) {
            call.fail("too many calls waiting for a connection", null);
            return;
        }
        deadlines.add(call);
        PooledConnection connection = current;
        if (waiting.isEmpty() && connection != null && connection.isUsable() && connection.start(call)) {
            return;
        }
        waiting.add(call);
        replaceIfFull();
        connect();
    }

    /** Blocking queries keep their streams for minutes, so writes must not wait for them. */
    private void replaceIfFull() {
        PooledConnection connection = current;
        if (connection != null && !waiting.isEmpty() && connection.isFull() && connections.size() < MAX_CONNECTIONS) {
            connection.drain();
        }
    }

    private void connect() {
        PooledConnection connection = current;
        if (connection != null && connection.isUsable() || dialing != null) {
            return;
        }
        dialing = new Attempt();
        dialer.dial(server, PortProtocol.MULTIPLEX, loop, dialing);
    }

    /** One dial. After {@link #drain} there may be several, and the first to connect is used. */
    private final class Attempt implements DialListener {

        @Override
        public void connected(Channel channel) {
            dialing = null;
            Peer.this.connected(channel);
        }

        @Override
        public void failed(CallFailedException cause) {
            if (equals(dialing)) {
                dialing = null;
                failWaiting(cause);
            }
            closeWhenUnused();
        }
    }

    private void connected(Channel channel) {
        if (closed || (current != null && current.isUsable())) {
            channel.close().addListener(done -> {});
            return;
        }
        PooledConnection connection = new PooledConnection(this, channel);
        connections.add(connection);
        current = connection;
        scheduleIdleCheck(settings.idleTime().toNanos());
        serveWaiting();
    }

    private void failWaiting(CallFailedException cause) {
        while (!waiting.isEmpty()) {
            PendingCall call = waiting.remove();
            deadlines.remove(call);
            call.complete(new Outcome.Failure<>(cause));
        }
    }

    /** Starts waiting calls for as long as the connection accepts them. */
    void serveWaiting() {
        PooledConnection connection = current;
        if (serving || connection == null || waiting.isEmpty()) {
            return;
        }
        serving = true;
        try {
            while (!waiting.isEmpty() && connection.isUsable()) {
                PendingCall call = waiting.getFirst();
                if (call.deadlineIndex >= 0 && !connection.start(call)) {
                    replaceIfFull();
                    return;
                }
                waiting.removeFirst();
            }
        } finally {
            serving = false;
        }
    }

    /** Called when a call completes or fails. */
    void finished(PendingCall call) {
        deadlines.remove(call);
    }

    private void expired(PendingCall call) {
        CallStream stream = call.stream;
        if (stream != null && stream.hasWaited()) {
            call.complete(new Outcome.Failure<>(settings.large().exhausted("Timed out behind other large responses")));
        } else {
            call.fail("i/o deadline reached", null);
        }
        release(call, stream);
    }

    /** Called when the caller cancels a call. */
    void abandon(PendingCall call) {
        deadlines.remove(call);
        release(call, call.stream);
    }

    private void release(PendingCall call, @Nullable CallStream stream) {
        if (stream == null) {
            waiting.remove(call);
        } else if (stream.call() == call) {
            stream.connection().abandon(stream);
        }
    }

    /**
     * Makes the next call open a new connection. It does not wait for a dial in progress, which a load balancer may have
     * passed to a frozen server. That dial goes on, because the server may only be busy.
     */
    void drain() {
        dialing = null;
        if (current != null) {
            current.drain();
        }
    }

    /** Stops using a connection for new calls. */
    void retire(PooledConnection connection) {
        if (current == connection) {
            current = null;
            if (!waiting.isEmpty()) {
                connect();
            }
        }
    }

    /** Called when a connection closes. */
    void ended(PooledConnection connection) {
        connections.remove(connection);
        retire(connection);
        replaceIfFull();
        closeWhenUnused();
    }

    private void scheduleIdleCheck(long nanos) {
        Future<?> previous = idleTimer;
        if (previous != null) {
            previous.cancel(false);
        }
        idleTimer = loop.schedule(this::closeIfIdle, Math.max(1, nanos), TimeUnit.NANOSECONDS);
    }

    private void closeIfIdle() {
        idleTimer = null;
        PooledConnection connection = current;
        if (connection == null) {
            return;
        }
        long remaining = settings.idleTime().toNanos() - (System.nanoTime() - connection.lastUsed());
        if (connection.active() > 0) {
            scheduleIdleCheck(settings.idleTime().toNanos());
        } else if (remaining > 0) {
            scheduleIdleCheck(remaining);
        } else {
            connection.close("idle");
        }
    }

    private void closeWhenUnused() {
        if (!closed && connections.isEmpty() && waiting.isEmpty() && dialing == null) {
            forget();
        }
    }

    private void forget() {
        closed = true;
        deadlines.close();
        Future<?> timer = idleTimer;
        if (timer != null) {
            timer.cancel(false);
        }
        pool.forget(server, loop, this);
    }

    /** Closes all connections and fails all calls. */
    void close() {
        if (closed) {
            return;
        }
        forget();
        while (!waiting.isEmpty()) {
            waiting.remove().fail(ConnectionPool.SHUT_DOWN, null);
        }
        for (PooledConnection each : Set.copyOf(connections)) {
            each.close(ConnectionPool.SHUT_DOWN);
        }
    }

    /** Returns the number of connections. */
    int connections() {
        return connections.size();
    }
}
