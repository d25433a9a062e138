package dev.praetor.rpc.yamux;

import io.netty.buffer.ByteBuf;

/**
 * One stream of a session. Each direction closes independently: the local side with {@link #close}, and the peer with
 * its FIN. Confined to the session's thread.
 *
 * <p>Written arrays are queued without copying until the send window and the connection have room. {@link #pending}
 * returns the queued size, and writers should wait for {@link StreamHandler#drained} before writing more.
 */
public final class Stream {

    /** The most bytes that the peer can send before the reader reports any as {@link #consumed}. It can always send half. */
    public static final int WINDOW = Frames.INITIAL_WINDOW;

    /** The stream states, in order. A reset or the end of the session leads to ENDED from any state. */
    private enum Phase {
        OPEN,
        /** Closed locally. Queued data is sent, followed by FIN, and inbound data is discarded. */
        CLOSING,
        /** FIN was sent, and the peer's FIN has not arrived. */
        CLOSED,
        ENDED
    }

    private final Session session;
    private final int id;
    private final boolean opened;
    private final ByteQueue queue = new ByteQueue();
    private StreamHandler handler;
    private Phase phase = Phase.OPEN;
    private long sendWindow = Frames.INITIAL_WINDOW;
    private int receiveWindow = Frames.INITIAL_WINDOW;
    private int unannounced;
    private boolean acknowledged;
    private boolean remoteFinished;
    private boolean inTurn;
    private boolean transmitted;
    /** When the stream started waiting for the peer's FIN, ACK or window update. */
    private long waitingSince;
    /** Whether the peer has sent a partial message, and when its data last arrived. */
    private boolean inputAwaited;

    private long inputSince;

    Stream(Session session, int id, boolean opened, StreamHandler handler, long now) {
        this.session = session;
        this.id = id;
        this.opened = opened;
        this.handler = handler;
        this.acknowledged = !opened;
        this.waitingSince = now;
    }

    public int id() {
        return id;
    }

    /** Replaces the stream's handler. */
    public void handler(StreamHandler next) {
        handler = next;
    }

    StreamHandler handler() {
        return handler;
    }

    /** Returns whether the stream accepts writes. */
    public boolean isOpen() {
        return phase == Phase.OPEN;
    }

    /** Returns the number of bytes queued but not yet written to the connection. */
    public long pending() {
        return queue.size();
    }

    /**
     * Returns whether any data has been written to the connection since the last call to {@link #markUntransmitted}.
     */
    public boolean transmitted() {
        return transmitted;
    }

    /** Resets {@link #transmitted}. */
    public void markUntransmitted() {
        transmitted = false;
    }

    /** Returns whether this many bytes would be written to the connection immediately. */
    public boolean canWriteImmediately(int size) {
        return phase == Phase.OPEN
                && queue.isEmpty()
                && size <= Math.min(sendWindow, Frames.MAX_DATA)
                && session.acceptsData();
    }

    /** Sends two arrays in order and takes ownership of them. Does nothing unless the stream is open. */
    public void write(byte[] head, byte[] body) {
        if (phase != Phase.OPEN) {
            return;
        }
        int size = head.length + body.length;
        if (size > 0 && canWriteImmediately(size)) {
            sendWindow -= size;
            transmitted = true;
            Output output = session.output();
            output.header(Frames.DATA, 0, id, size);
            output.payload(head, 0, head.length);
            output.payload(body, 0, body.length);
            return;
        }
        if (queue.isEmpty()) {
            waitingSince = session.now();
        }
        queue.add(head);
        queue.add(body);
        takeTurn();
        session.serveTurns();
    }

    private void takeTurn() {
        if (!inTurn && !queue.isEmpty() && sendWindow > 0) {
            inTurn = true;
            session.awaitTurn(this);
        }
    }

    /** Sends one frame. Called when it is this stream's turn. */
    void serveTurn() {
        inTurn = false;
        if (phase == Phase.ENDED || queue.isEmpty() || sendWindow <= 0) {
            return;
        }
        int size = (int) Math.min(queue.size(), Math.min(sendWindow, Frames.MAX_DATA));
        sendWindow -= size;
        transmitted = true;
        waitingSince = session.now();
        Output output = session.output();
        output.header(Frames.DATA, 0, id, size);
        queue.drain(size, output::payload);
        takeTurn();
        if (queue.isEmpty()) {
            drained();
        }
    }

    private void drained() {
        if (phase == Phase.CLOSING) {
            finish();
            return;
        }
        handler.drained();
    }

    /**
     * Reports that the reader has consumed bytes. A window update is sent once half of the window has been consumed.
     */
    public void consumed(int bytes) {
        if (phase == Phase.OPEN) {
            unannounced += bytes;
            sendWindowUpdate();
        }
    }

    /** Lets the peer send this many more bytes than {@link #WINDOW} from now on. That cannot be undone. */
    public void widen(int bytes) {
        consumed(bytes);
    }

    /** Sends an empty window update, so that the peer does not reset a stream whose reader is waiting on purpose. */
    public void keepAlive() {
        if (phase == Phase.OPEN) {
            session.output().header(Frames.WINDOW_UPDATE, 0, id, 0);
        }
    }

    private void sendWindowUpdate() {
        if (unannounced >= Frames.INITIAL_WINDOW / 2 && !remoteFinished) {
            receiveWindow += unannounced;
            session.output().header(Frames.WINDOW_UPDATE, 0, id, unannounced);
            unannounced = 0;
        }
    }

    /**
     * Records, after data arrives, whether more must follow, such as the rest of a message. If none arrives within
     * {@link YamuxSettings#stallTimeout}, the stream is reset.
     */
    public void awaitInput(boolean awaited) {
        inputAwaited = awaited;
        if (awaited) {
            inputSince = session.now();
        }
    }

    /**
     * Closes both directions: queued data is sent, followed by FIN, and further inbound data is discarded. Idempotent.
     */
    public void close() {
        if (phase != Phase.OPEN) {
            return;
        }
        phase = Phase.CLOSING;
        waitingSince = session.now();
        discard();
        if (queue.isEmpty()) {
            finish();
        }
    }

    private void finish() {
        phase = Phase.CLOSED;
        waitingSince = session.now();
        session.output().header(Frames.WINDOW_UPDATE, Frames.FIN, id, 0);
        if (remoteFinished) {
            end();
        }
    }

    /** Ends the stream immediately and sends RST. Idempotent. */
    public void reset() {
        if (phase == Phase.ENDED) {
            return;
        }
        session.output().header(Frames.WINDOW_UPDATE, Frames.RST, id, 0);
        end();
    }

    private void end() {
        phase = Phase.ENDED;
        queue.clear();
        session.forget(this);
    }

    void received(ByteBuf bytes, int from, int to) {
        if (phase == Phase.OPEN) {
            handler.data(bytes, from, to);
        } else {
            // Keep updating the window, so that closing in the middle of a long response does not stall the peer until
            // a reset.
            discard();
        }
    }

    /** Treats all received data as consumed, including data that the handler had not consumed. */
    private void discard() {
        if (phase != Phase.ENDED) {
            unannounced = Frames.INITIAL_WINDOW - receiveWindow;
            sendWindowUpdate();
        }
    }

    /** Deducts bytes from the receive window. Returns false if they exceed it. */
    boolean consumeWindow(int size) {
        if (Integer.compareUnsigned(size, receiveWindow) > 0) {
            return false;
        }
        receiveWindow -= size;
        return true;
    }

    void onWindowUpdate(int size) {
        if (!queue.isEmpty()) {
            waitingSince = session.now();
        }
        sendWindow += Integer.toUnsignedLong(size);
        takeTurn();
        session.serveTurns();
    }

    /** Records the peer's ACK. Returns false if the stream was already acknowledged. */
    boolean acknowledge() {
        boolean first = !acknowledged;
        acknowledged = true;
        return first;
    }

    boolean isUnacknowledged() {
        return opened && !acknowledged;
    }

    void receivedFinish() {
        if (remoteFinished || phase == Phase.ENDED) {
            return;
        }
        remoteFinished = true;
        if (phase == Phase.CLOSED) {
            end();
            return;
        }
        if (phase == Phase.OPEN) {
            handler.finished();
        }
    }

    /** Called when the peer resets the stream or the session ends. */
    void abort(String reason) {
        if (phase == Phase.ENDED) {
            return;
        }
        boolean wasOpen = phase == Phase.OPEN;
        end();
        if (wasOpen) {
            handler.broken(reason);
        }
    }

    /** Returns whether the stream is waiting for the peer, so that timeouts apply. */
    boolean isWaiting() {
        return !queue.isEmpty() || inputAwaited || phase == Phase.CLOSED || isUnacknowledged();
    }

    /** Resets the stream if it has timed out. Returns false if the timeout must end the whole session. */
    boolean expire(long now, YamuxSettings settings) {
        long waited = now - waitingSince;
        if (isUnacknowledged() && waited >= settings.openTimeout().toNanos()) {
            return false;
        }
        long stallNanos = settings.stallTimeout().toNanos();
        boolean sendStalled = !queue.isEmpty() && sendWindow <= 0 && waited >= stallNanos;
        boolean incomplete = phase == Phase.OPEN && inputAwaited && now - inputSince >= stallNanos;
        if (sendStalled || incomplete) {
            session.output().header(Frames.WINDOW_UPDATE, Frames.RST, id, 0);
            abort("i/o deadline reached");
        } else if (phase == Phase.CLOSED && waited >= settings.closeTimeout().toNanos()) {
            reset();
        }
        return true;
    }
}
