package dev.praetor.consensus.jraft.net;

import dev.praetor.base.go.SocketErrors;
import dev.praetor.consensus.SerialLoop;
import dev.praetor.consensus.jraft.AddressBook;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the requests of one lane to one member. It connects on demand and reconnects after a failure, looking up the
 * address each time. Requests are queued while it connects. Confined to its event loop, except that {@link #send} and
 * {@link #connected} are thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the results of timers or of closing
final class OutboundLane {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    /** The timeout for connecting, including the handshakes. TLS takes seconds in a cold JVM with little CPU. */
    private static final long CONNECT_MILLIS = 15_000;
    /** The backoff after a failed connection attempt. */
    private static final long BACKOFF_NANOS = 100_000_000L;
    /** A connection is considered dead if it is silent for this long while a response is due. */
    private static final long IDLE_TIMEOUT_NANOS = 1_000_000_000L;

    private static final long SWEEP_MILLIS = 50;
    private static final int MAX_QUEUED = 1024;

    private final String memberId;
    private final Lane lane;
    private final EventLoop loop;
    private final Handshake handshake;
    private final AddressBook addresses;
    private final RaftDialer dialer;
    private final RejectionLog rejections;

    private final Queue<Request> incoming = new ConcurrentLinkedQueue<>();
    private final SerialLoop sendLoop;
    /** The end of the backoff, by {@link System#nanoTime}. */
    private volatile long backoffUntil = System.nanoTime();

    private volatile boolean up;

    private final ArrayDeque<Request> waiting = new ArrayDeque<>();
    private final Map<Long, Request> inFlight = new LinkedHashMap<>();
    private long lastId;
    private @Nullable OutboundConnection connection;
    private int attempts;
    private boolean connecting;
    private boolean sweeping;
    private boolean closed;
    private long lastContactAt;
    private long dialedAt;

    /** How long the connection took to set up. A slow peer gets that much more time before it is dialed again. */
    private long setupNanos;

    private String lastLoggedReason = "";

    OutboundLane(
            String memberId,
            Lane lane,
            EventLoop loop,
            Handshake handshake,
            AddressBook addresses,
            RaftDialer dialer,
            RejectionLog rejections) {
        this.memberId = memberId;
        this.lane = lane;
        this.loop = loop;
        this.handshake = handshake;
        this.addresses = addresses;
        this.dialer = dialer;
        this.rejections = rejections;
        sendLoop = new SerialLoop(loop, this::drain);
    }

    void send(Request request) {
        incoming.add(request);
        sendLoop.wake();
    }

    boolean connected() {
        return up || System.nanoTime() - backoffUntil >= 0;
    }

    private void drain() {
        for (Request next = incoming.poll(); next != null; next = incoming.poll()) {
            waiting.add(next);
        }
        flush();
    }

    private void flush() {
        if (closed) {
            failAll("closed");
            return;
        }
        if (waiting.isEmpty()) {
            return;
        }
        scheduleSweep();
        OutboundConnection ready = connection;
        if (ready == null || !ready.handshakeComplete()) {
            awaitConnection();
            return;
        }
        while (!waiting.isEmpty()) {
            Request request = waiting.remove();
            if (inFlight.isEmpty()) {
                lastContactAt = System.nanoTime();
            }
            inFlight.put(++lastId, request);
            Frames.write(ready.channel(), new Frame(false, request.kind(), lastId, request.payload()));
        }
        ready.channel().flush();
    }

    private void awaitConnection() {
        if (!connecting) {
            connect();
        }
        while (waiting.size() > MAX_QUEUED) {
            fail(waiting.remove(), "too many requests waiting for a connection", false);
        }
    }

    private void failAll(String reason) {
        while (!waiting.isEmpty()) {
            fail(waiting.remove(), reason, false);
        }
        for (Request request : inFlight.values()) {
            fail(request, reason, false);
        }
        inFlight.clear();
    }

    private void fail(Request request, String reason, boolean timedOut) {
        try {
            request.response().failed(memberId + ": " + reason, timedOut);
        } catch (RuntimeException e) {
            LOG.error("Raft failure callback threw an exception", e);
        }
    }

    private void connect() {
        if (System.nanoTime() - backoffUntil < 0) {
            failAll("no connection");
            return;
        }
        String address = addresses.address(memberId);
        if (address.isEmpty()) {
            backoffUntil = System.nanoTime() + BACKOFF_NANOS;
            failAll("address unknown");
            return;
        }
        connecting = true;
        dialedAt = System.nanoTime();
        int attempt = ++attempts;
        Future<Channel> dialed = dial(address);
        dialed.addListener(done -> loop.execute(() -> onDialed(attempt, address, dialed)));
        loop.schedule(
                () -> {
                    if (connecting && attempt == attempts) {
                        dropConnection("no connection to " + address + " within " + CONNECT_MILLIS + " ms");
                    }
                },
                CONNECT_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    private Future<Channel> dial(String address) {
        try {
            return dialer.dial(memberId, address, loop);
        } catch (RuntimeException unusable) {
            return loop.newFailedFuture(unusable);
        }
    }

    private void onDialed(int attempt, String address, Future<Channel> dialed) {
        if (!dialed.isSuccess()) {
            if (attempt == attempts && connecting) {
                dropConnection("cannot connect to " + address + ": "
                        + (dialed.cause() == null ? "cancelled" : SocketErrors.reason(dialed.cause())));
            }
            return;
        }
        Channel channel = dialed.getNow();
        if (attempt != attempts || !connecting || closed) {
            channel.close();
            return;
        }
        OutboundConnection created = new OutboundConnection(channel, handshake, memberId, lane, rejections, this);
        connection = created;
        created.sendHandshake();
    }

    /** Called when the handshake succeeds. */
    void onHandshakeComplete(OutboundConnection established) {
        if (established != connection) {
            return;
        }
        connecting = false;
        up = true;
        setupNanos = System.nanoTime() - dialedAt;
        if (!lastLoggedReason.isEmpty()) {
            lastLoggedReason = "";
            LOG.atInfo().addKeyValue("lane", lane).log("reconnected to {}", memberId);
        }
        flush();
    }

    /** Called when a response arrives. */
    void onResponse(OutboundConnection from, Frame frame) {
        if (from != connection) {
            return;
        }
        lastContactAt = System.nanoTime();
        Request request = inFlight.remove(frame.id());
        if (request == null) {
            return;
        }
        try {
            request.response().received(frame.payload());
        } catch (RuntimeException e) {
            LOG.error("Raft response callback threw an exception", e);
        }
    }

    /** Called when the connection fails or is rejected. */
    void onConnectionFailed(OutboundConnection from, String reason) {
        if (from == connection) {
            dropConnection(reason);
        }
    }

    private void dropConnection(String reason) {
        OutboundConnection old = connection;
        connection = null;
        connecting = false;
        up = false;
        attempts++;
        backoffUntil = System.nanoTime() + BACKOFF_NANOS;
        if (old != null) {
            old.channel().close();
        }
        if (!closed && !reason.equals(lastLoggedReason)) {
            lastLoggedReason = reason;
            LOG.atInfo().addKeyValue("lane", lane).log("no connection to {}: {}", memberId, reason);
        }
        failAll(reason);
    }

    void disconnect() {
        loop.execute(() -> {
            if (connection != null) {
                dropConnection("closed");
            }
        });
    }

    void close() {
        loop.execute(() -> {
            closed = true;
            dropConnection("closed");
            drain();
        });
    }

    private void scheduleSweep() {
        if (!sweeping) {
            sweeping = true;
            loop.schedule(this::sweep, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Fails overdue requests, and drops the connection if it has also been silent. */
    private void sweep() {
        sweeping = false;
        long now = System.nanoTime();
        boolean timedOutAny = expire(inFlight.values().iterator(), now);
        expire(waiting.iterator(), now);
        if (timedOutAny && up && now - lastContactAt > IDLE_TIMEOUT_NANOS + setupNanos) {
            dropConnection("no response for " + TimeUnit.NANOSECONDS.toMillis(now - lastContactAt) + " ms");
        }
        if (!inFlight.isEmpty() || !waiting.isEmpty()) {
            scheduleSweep();
        }
    }

    private boolean expire(Iterator<Request> requests, long now) {
        boolean timedOutAny = false;
        while (requests.hasNext()) {
            Request request = requests.next();
            if (request.expired(now)) {
                requests.remove();
                fail(request, "request timed out", true);
                timedOutAny = true;
            }
        }
        return timedOutAny;
    }
}
