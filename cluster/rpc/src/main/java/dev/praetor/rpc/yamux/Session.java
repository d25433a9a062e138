package dev.praetor.rpc.yamux;

import io.netty.buffer.ByteBuf;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * One end of a yamux connection, as a state machine: bytes go in and frames come out. It has no I/O, thread or clock of
 * its own (wire-rpc.md section 2). Confined to the connection's event loop.
 *
 * <p>Each stream uses a few hundred bytes even when idle, and there are at most {@link YamuxSettings#maxStreams}
 * streams. Inbound bytes go straight to the stream handlers, and the receive window bounds what a slow handler must
 * buffer. Outbound data is queued in each {@link Stream}.
 */
public final class Session {

    /**
     * The number of pings queued while the connection is unwritable. Further pings are treated as a flood and ignored.
     */
    private static final int MAX_PENDING_PINGS = 8;

    /** How often to check streams that are waiting for the peer. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    private static final int NORMAL = 0;
    private static final int PROTOCOL_ERROR = 1;
    private static final int INTERNAL_ERROR = 2;

    private final boolean dialer;
    private final YamuxSettings settings;
    private final Output output;
    private final SessionListener listener;
    private final LongSupplier clock;
    private final FrameReader reader = new FrameReader(this);
    private final IntObjectMap<Stream> streams = new IntObjectHashMap<>();
    private final Deque<Stream> turns = new ArrayDeque<>();
    private final Deque<Integer> unansweredPings = new ArrayDeque<>();
    private long nextId;
    private int unacknowledged;
    private boolean remoteGoAway;
    private boolean ended;
    private boolean servingTurns;
    private int pingId;
    private boolean pinging;
    private long pingedAt;

    /** When the last ping was sent, or data arrived after it. */
    private long quietSince;

    /**
     * Starts a session.
     *
     * @param dialer whether this side dialed the connection, and so uses odd stream IDs
     * @param clock monotonic nanoseconds
     */
    public Session(
            boolean dialer, YamuxSettings settings, Output output, SessionListener listener, LongSupplier clock) {
        this.dialer = dialer;
        this.settings = settings;
        this.output = output;
        this.listener = listener;
        this.clock = clock;
        this.nextId = dialer ? 1 : 2;
        this.quietSince = clock.getAsLong();
    }

    Output output() {
        return output;
    }

    long now() {
        return clock.getAsLong();
    }

    /** Returns the number of streams, including those waiting for the peer's FIN. */
    public int streams() {
        return streams.size();
    }

    public boolean isEnded() {
        return ended;
    }

    /**
     * Returns whether a stream can be opened now: the session is usable, and neither the accept backlog nor the stream
     * limit is reached.
     */
    public boolean mayOpen() {
        return isUsable() && unacknowledged < settings.backlog() && !isFull();
    }

    /** Returns whether the session has reached its limit on streams, which includes half-closed ones. */
    public boolean isFull() {
        return streams.size() >= settings.maxStreams();
    }

    /** Returns whether streams can be opened now or once earlier ones are acknowledged. */
    public boolean isUsable() {
        return !ended && !remoteGoAway && nextId <= 0xffff_ffffL;
    }

    /** Opens a stream. Requires {@link #mayOpen}. */
    public Stream open(StreamHandler handler) {
        if (!mayOpen()) {
            throw new IllegalStateException("the session cannot open new streams");
        }
        int id = (int) nextId;
        nextId += 2;
        Stream stream = new Stream(this, id, true, handler, now());
        streams.put(id, stream);
        unacknowledged++;
        output.header(Frames.WINDOW_UPDATE, Frames.SYN, id, 0);
        return stream;
    }

    /** Consumes all the given bytes, which may be fragmented in any way. */
    public void receive(ByteBuf bytes) {
        reader.read(bytes);
    }

    /** Called when the connection becomes writable again. */
    public void writable() {
        while (!ended && output.writable() && !unansweredPings.isEmpty()) {
            output.header(Frames.PING, Frames.ACK, 0, unansweredPings.remove());
        }
        serveTurns();
    }

    boolean acceptsData() {
        return turns.isEmpty() && output.writable();
    }

    void awaitTurn(Stream stream) {
        turns.add(stream);
    }

    void serveTurns() {
        if (servingTurns) {
            return;
        }
        servingTurns = true;
        try {
            while (!turns.isEmpty() && output.writable()) {
                turns.remove().serveTurn();
            }
        } finally {
            servingTurns = false;
        }
    }

    void forget(Stream stream) {
        streams.remove(stream.id());
        if (stream.isUnacknowledged()) {
            stream.acknowledge();
            releaseBacklogSlot();
        }
    }

    private void releaseBacklogSlot() {
        unacknowledged--;
        if (!ended) {
            listener.backlogSlotFreed();
        }
    }

    /**
     * Sends keepalive pings and enforces timeouts.
     *
     * @return how long the owner may wait before the next call
     */
    public Duration tick() {
        long now = now();
        if (ended) {
            return settings.keepAlive();
        }
        if (pinging && now - pingedAt >= settings.pingTimeout().toNanos()) {
            end("keepalive timeout");
            return settings.keepAlive();
        }
        if (!pinging && now - quietSince >= settings.keepAlive().toNanos()) {
            pinging = true;
            pingedAt = now;
            quietSince = now;
            output.header(Frames.PING, Frames.SYN, 0, ++pingId);
        }
        boolean waiting = false;
        for (Stream each : new ArrayList<>(streams.values())) {
            waiting |= each.isWaiting();
            if (!each.expire(now, settings)) {
                end("timed out opening a stream");
                return settings.keepAlive();
            }
        }
        Duration next = pinging
                ? settings.pingTimeout()
                : settings.keepAlive().minusNanos(Math.min(settings.keepAlive().toNanos(), now - quietSince));
        return waiting && next.compareTo(CHECK_INTERVAL) > 0 ? CHECK_INTERVAL : next;
    }

    /** Ends the session and all its streams, for example when the connection closes. Idempotent. */
    public void end(String reason) {
        if (ended) {
            return;
        }
        ended = true;
        List<Stream> all = new ArrayList<>(streams.values());
        for (Stream each : all) {
            each.abort(reason);
        }
        streams.clear();
        turns.clear();
        unansweredPings.clear();
        listener.ended(reason);
    }

    /** Reports a protocol error to the peer and ends the session. */
    void protocolError(String reason) {
        if (!ended) {
            output.header(Frames.GO_AWAY, 0, 0, PROTOCOL_ERROR);
            end(reason);
        }
    }

    /** Postpones the next ping, because data proves that the peer is alive. */
    void onData() {
        quietSince = now();
    }

    /** Handles a ping frame. */
    void onPing(int flags, int id) {
        if ((flags & Frames.SYN) == 0) {
            if (pinging && id == pingId) {
                pinging = false;
            }
            return;
        }
        if (output.writable()) {
            output.header(Frames.PING, Frames.ACK, 0, id);
        } else if (unansweredPings.size() < MAX_PENDING_PINGS) {
            unansweredPings.add(id);
        }
    }

    /** Handles a GoAway frame. */
    void onGoAway(int code) {
        switch (code) {
            case NORMAL -> {
                if (!remoteGoAway) {
                    remoteGoAway = true;
                    listener.goingAway();
                }
            }
            case PROTOCOL_ERROR -> end("yamux protocol error");
            case INTERNAL_ERROR -> end("remote yamux internal error");
            default -> protocolError("unexpected go away received");
        }
    }

    /**
     * Applies the flags of a data or window update frame, except FIN, and returns its stream. Returns null if the
     * stream does not exist, in which case the frame is skipped.
     */
    @org.jspecify.annotations.Nullable
    Stream streamOf(int id, int flags) {
        if ((flags & Frames.SYN) != 0 && !accept(id)) {
            return null;
        }
        Stream stream = streams.get(id);
        if (stream == null) {
            return null;
        }
        if ((flags & Frames.ACK) != 0 && stream.isUnacknowledged() && stream.acknowledge()) {
            releaseBacklogSlot();
        }
        if ((flags & Frames.RST) != 0) {
            stream.abort("connection reset");
            return null;
        }
        return stream;
    }

    private boolean accept(int id) {
        boolean odd = (id & 1) == 1;
        if (id == 0 || odd == dialer) {
            protocolError("stream " + Integer.toUnsignedString(id) + " cannot be opened by the peer");
            return false;
        }
        if (streams.containsKey(id)) {
            protocolError("duplicate stream initiated");
            return false;
        }
        if (streams.size() >= settings.maxStreams()) {
            output.header(Frames.WINDOW_UPDATE, Frames.RST, id, 0);
            return false;
        }
        Stream stream = new Stream(this, id, false, NoOpStreamHandler.HANDLER, now());
        streams.put(id, stream);
        output.header(Frames.WINDOW_UPDATE, Frames.ACK, id, 0);
        stream.handler(listener.accepted(stream));
        return true;
    }
}
