package dev.praetor.grpc.http2;

import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The server side of a call. Its state is confined to the connection's event loop. */
final class IncomingCall implements Responder {

    /** The maximum number of responses queued for a streaming client. */
    static final int MAX_UNSENT_RESPONSES = 64;

    /** The size in bytes of a call with its HTTP/2 stream and its deadline. */
    private static final int STREAM_BYTES = 768;

    /** The estimated size in bytes of a call with an empty request, including the state of its handler. */
    private static final int EMPTY_CALL_BYTES = 2560;

    /** A decoded request takes up to about this many times the size of its message. */
    private static final int DECODE_EXPANSION = 8;

    private static final Status DEADLINE_EXCEEDED = new Status(Code.DEADLINE_EXCEEDED, "context deadline exceeded");

    private final ServerConnection connection;
    private final Http2Stream stream;
    private @Nullable PendingRequest request;
    private @Nullable Consumer<byte[]> listener;
    private @Nullable Runnable drained;
    private @Nullable Runnable closed;
    private @Nullable Future<?> timer;

    /** The number of response parts that the connection has not written yet. */
    private int unsentParts;

    /** Distinguishes many unread responses from one large response. */
    private int responsesSinceDrained;

    private long headerBytes;
    private long charged;

    /**
     * Whether the handler has the request but has not responded yet. The request then stays charged even if the client
     * cancels the call.
     */
    private boolean dispatched;

    private Map<String, String> metadata = Map.of();
    private boolean headersSent;
    private boolean ended;
    private boolean streamClosed;

    /** When the call started waiting for its client. Valid only while it is waiting. */
    private long waitingSince = System.nanoTime();

    private boolean waiting = true;

    IncomingCall(ServerConnection connection, Http2Stream stream) {
        this.connection = connection;
        this.stream = stream;
    }

    /** Returns the request being received, or {@code null} once it is complete or the call has ended. */
    @Nullable
    PendingRequest request() {
        return request;
    }

    /** Reserves memory for the call and its headers. Returns the error if the limit is exceeded. */
    @Nullable
    Status open(long headers) {
        headerBytes = headers;
        return charge(EMPTY_CALL_BYTES + headers);
    }

    private @Nullable Status charge(long bytes) {
        Status rejection = connection.memory().resize(charged, bytes, true);
        if (rejection == null) {
            charged = bytes;
        }
        return rejection;
    }

    private boolean chargeRequest(long bytes) {
        Status rejection = streamClosed ? null : charge(EMPTY_CALL_BYTES + headerBytes + bytes);
        if (rejection != null) {
            abort(rejection);
        }
        return !ended;
    }

    /** Charges the buffer of an incomplete request. Ends the call if the memory limit is exceeded. */
    void buffered(int bytes) {
        chargeRequest(bytes);
    }

    /**
     * Prepares to pass a complete message to the handler. Ends the call and returns false if the memory limit is
     * exceeded.
     */
    boolean dispatch(int messageBytes) {
        dispatched = chargeRequest((long) messageBytes * DECODE_EXPANSION);
        return dispatched;
    }

    private void handlerResponded() {
        dispatched = false;
        if (streamClosed) {
            release();
        }
    }

    private void release() {
        cancelTimer();
        charge(0);
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }

    /**
     * @param timeoutNanos {@link Long#MAX_VALUE} for no timeout
     */
    void receive(PendingRequest incoming, long timeoutNanos) {
        request = incoming;
        if (timeoutNanos != Long.MAX_VALUE) {
            timer = connection.schedule(() -> abort(DEADLINE_EXCEEDED), timeoutNanos);
        }
    }

    /** Returns the receiver of a streaming client's messages, or {@code null} for a single-request method. */
    @Nullable
    Consumer<byte[]> listener() {
        return listener;
    }

    void streamTo(Consumer<byte[]> receiver) {
        listener = receiver;
    }

    /** Records a complete streamed message. There is no deadline for the next one. */
    void messageReceived() {
        waiting = unsentParts > 0;
    }

    /** Records that the client has started a message but not finished it. */
    void awaitRest() {
        if (!waiting) {
            startWaiting();
        }
    }

    /** Returns whether the client keeps sending requests without reading the responses. */
    boolean isOverrun() {
        return unsentParts > MAX_UNSENT_RESPONSES && responsesSinceDrained > MAX_UNSENT_RESPONSES;
    }

    /** Records that the request is complete. */
    void received() {
        request = null;
        waiting = unsentParts > 0;
    }

    /**
     * Returns whether the call has been waiting for its client since before the given time: for the rest of the
     * request, for flow control window, or for the client to close the stream.
     */
    boolean hasWaitedSince(long nanoTime) {
        return waiting && waitingSince - nanoTime < 0;
    }

    private void startWaiting() {
        waiting = true;
        waitingSince = System.nanoTime();
    }

    @Override
    public Executor loop() {
        return connection.loop();
    }

    @Override
    public void send(byte[] messages) {
        // Subscriptions send from the event loop, for thousands of calls in a row.
        if (connection.loop().inEventLoop()) {
            write(messages);
        } else {
            connection.loop().execute(() -> write(messages));
        }
    }

    private void write(byte[] messages) {
        handlerResponded();
        if (ended || messages.length == 0) {
            return;
        }
        int parts = ServerConnection.parts(messages);
        Status rejection = connection.memory().retain(messages, parts);
        if (rejection != null) {
            abort(rejection);
            return;
        }
        if (!headersSent) {
            headersSent = true;
            connection.writeHeaders(stream, metadata);
        }
        if (unsentParts == 0) {
            startWaiting();
            responsesSinceDrained = 0;
        }
        responsesSinceDrained++;
        unsentParts += parts;
        connection.write(stream, messages, this);
    }

    /** Called once for each part of a response, when it has been written or discarded. */
    void partDone(byte[] messages, boolean written) {
        connection.memory().release(messages);
        if (--unsentParts > 0) {
            startWaiting();
            return;
        }
        waiting = ended;
        Runnable listener = drained;
        if (listener != null && !ended && written) {
            listener.run();
        }
    }

    @Override
    public boolean isDrained() {
        return unsentParts == 0;
    }

    @Override
    public void onDrained(Runnable listener) {
        connection.onLoop(() -> drained = listener);
    }

    @Override
    public void onClosed(Runnable listener) {
        connection.onLoop(() -> {
            handlerResponded();
            if (streamClosed) {
                listener.run();
                return;
            }
            Runnable earlier = closed;
            closed = earlier == null
                    ? listener
                    : () -> {
                        earlier.run();
                        listener.run();
                    };
        });
    }

    @Override
    public void releaseRequest(long heldBytes) {
        connection.onLoop(() -> {
            if (!streamClosed) {
                charge(Math.min(charged, STREAM_BYTES + heldBytes));
            }
        });
    }

    @Override
    public void setMetadata(Map<String, String> headers) {
        connection.onLoop(() -> metadata = headers);
    }

    @Override
    public void ignoreLeadingField(int field) {
        if (request != null) {
            request.buffer().skipLeadingField(field);
        }
    }

    @Override
    public void end(Status status) {
        connection.onLoop(() -> {
            handlerResponded();
            abort(status);
        });
    }

    /** Ends the call on behalf of the connection rather than the method. */
    void abort(Status status) {
        if (!ended) {
            abort(ResponseHeaders.trailers(status, !headersSent));
        }
    }

    /** Ends the call with the given trailers. */
    void abort(Http2Headers trailers) {
        ended = true;
        request = null;
        startWaiting();
        connection.writeTrailers(stream, trailers);
    }

    @Override
    public void reset() {
        connection.onLoop(() -> {
            if (!streamClosed) {
                ended = true;
                request = null;
                connection.reset(stream);
            }
        });
    }

    /** Called when the stream is closed on both sides, or the connection is closed. */
    void close() {
        streamClosed = true;
        ended = true;
        request = null;
        if (dispatched) {
            cancelTimer();
            timer = connection.schedule(
                    this::release, connection.limits().stallTimeout().toNanos());
        } else {
            release();
        }
        Runnable listener = closed;
        closed = null;
        if (listener != null) {
            listener.run();
        }
    }
}
