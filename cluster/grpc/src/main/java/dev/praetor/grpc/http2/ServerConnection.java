package dev.praetor.grpc.http2;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.rpc.CallOrigin;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.concurrent.EventExecutor;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection and its calls. Flow control windows are replenished as soon as data arrives, because
 * interleaved requests would otherwise block each other (RFC 9113, section 5.2.2). {@link ConnectionMemory} bounds the
 * memory instead. Owned by the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection and its calls.
final class ServerConnection extends Http2EventAdapter {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.grpc-api.internal");

    /** Long messages are written in parts of this many bytes, so that a slow client's progress is visible. */
    private static final int PART_BYTES = 64 * 1024;

    /** The maximum number of rejections queued for a client that is not reading. They are not charged as memory. */
    private static final int MAX_UNSENT_REJECTIONS = 64;

    private final Http2ConnectionHandler handler;
    private final DataFrames frames;
    private final ChannelHandlerContext context;
    private final EventExecutor loop;
    private final Methods methods;
    private final GrpcLimits limits;
    private final ConnectionMemory memory;
    private final CallOrigin origin;
    private final Http2Connection.PropertyKey calls;
    private boolean flushScheduled;
    private long lastReadAt = System.nanoTime();
    private boolean pingSent;
    private int unsentRejections;
    private @Nullable Future<?> prefaceDeadline;
    private @Nullable Future<?> nextTimeoutCheck;

    ServerConnection(
            Http2ConnectionHandler handler,
            DataFrames frames,
            ChannelHandlerContext context,
            Methods methods,
            GrpcLimits limits,
            ConnectionMemory memory,
            CallOrigin origin) {
        this.handler = handler;
        this.frames = frames;
        this.context = context;
        this.loop = context.executor();
        this.methods = methods;
        this.limits = limits;
        this.memory = memory;
        this.origin = origin;
        this.calls = handler.connection().newKey();
    }

    /** Starts the timers. They are canceled on close, so they do not keep a closed connection in memory. */
    void start() {
        prefaceDeadline = schedule(context::close, limits.preface().toNanos());
        scheduleTimeoutCheck();
        context.channel().closeFuture().addListener(_ -> {
            cancel(prefaceDeadline);
            cancel(nextTimeoutCheck);
        });
    }

    private static void cancel(@Nullable Future<?> timer) {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    Future<?> schedule(Runnable task, long nanos) {
        return loop.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    /**
     * Schedules the next check for stalled calls and for a silent client. All connections check at the same instants,
     * so that idle ones wake their event loop once per interval rather than once each.
     */
    private void scheduleTimeoutCheck() {
        long intervalNanos = Math.min(
                        limits.stallTimeout().toNanos(),
                        Math.min(
                                limits.pingAfter().toNanos(),
                                limits.pingTimeout().toNanos()))
                / 3;
        nextTimeoutCheck =
                schedule(this::checkTimeouts, intervalNanos - Math.floorMod(System.nanoTime(), intervalNanos));
    }

    private void checkTimeouts() {
        if (!context.channel().isActive()) {
            return;
        }
        long now = System.nanoTime();
        long idleNanos = now - lastReadAt;
        if (idleNanos > limits.pingAfter().plus(limits.pingTimeout()).toNanos()) {
            context.close();
            return;
        }
        if (idleNanos > limits.pingAfter().toNanos() && !pingSent) {
            pingSent = true;
            handler.encoder().writePing(context, false, now, context.newPromise());
            flush();
        }
        try {
            handler.connection().forEachActiveStream(stream -> {
                IncomingCall call = stream.getProperty(calls);
                if (call != null
                        && call.hasWaitedSince(now - limits.stallTimeout().toNanos())) {
                    call.reset();
                }
                return true;
            });
        } catch (Http2Exception cause) {
            context.close();
            return;
        }
        scheduleTimeoutCheck();
    }

    private void markRead() {
        lastReadAt = System.nanoTime();
        pingSent = false;
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ctx,
            int id,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean last)
            throws Http2Exception {
        onHeadersRead(ctx, id, headers, padding, last);
    }

    @Override
    public void onHeadersRead(ChannelHandlerContext ctx, int id, Http2Headers headers, int padding, boolean last)
            throws Http2Exception {
        markRead();
        if (!RequestHeaders.isWellFormed(headers)) {
            throw Http2Exception.streamError(id, Http2Error.PROTOCOL_ERROR, "malformed request headers");
        }
        Http2Stream stream = handler.connection().stream(id);
        if (stream.getProperty(calls) == null) {
            begin(stream, RequestHeaders.of(headers), last);
        }
        IncomingCall call = stream.getProperty(calls);
        if (last && call != null) {
            complete(call);
        }
    }

    private void begin(Http2Stream stream, RequestHeaders headers, boolean last) throws Http2Exception {
        IncomingCall call = new IncomingCall(this, stream);
        Status exhausted = call.open(headers.size());
        if (exhausted != null) {
            reject(stream, exhausted, last);
            return;
        }
        stream.setProperty(calls, call);
        RequestHeaders.Rejection invalid = headers.rejection();
        if (invalid != null) {
            call.abort(ResponseHeaders.rejection(invalid.httpStatus(), invalid.status()));
            return;
        }
        Methods.Entry method = methods.find(headers.path());
        if (method == null) {
            call.abort(methods.notFound(headers.path()));
            return;
        }
        call.receive(new PendingRequest(method, headers), headers.timeoutNanos());
        if (method instanceof Methods.BidiStream bidi) {
            if (bidi.maxRequestBytes() >= ReceiveWindows.LARGE_BYTES) {
                ReceiveWindows.enlarge(handler, stream);
            }
            call.streamTo(bidi.handler().begin(new Request(new byte[0], headers.metadata(), origin), call));
            call.messageReceived();
        }
    }

    /**
     * Rejects a call that exceeds the memory limit. Its stream is closed immediately, whatever the client does next.
     */
    private void reject(Http2Stream stream, Status status, boolean last) throws Http2Exception {
        if (unsentRejections >= MAX_UNSENT_REJECTIONS) {
            throw Http2Exception.connectionError(Http2Error.ENHANCE_YOUR_CALM, "%s", status.message());
        }
        unsentRejections++;
        handler.encoder()
                .writeHeaders(
                        context, stream.id(), ResponseHeaders.trailers(status, true), 0, true, context.newPromise())
                .addListener(_ -> unsentRejections--);
        if (!last) {
            handler.resetStream(context, stream.id(), Http2Error.NO_ERROR.code(), context.newPromise());
        }
        handler.flush(context);
    }

    @Override
    public int onDataRead(ChannelHandlerContext ctx, int id, ByteBuf data, int padding, boolean last) {
        markRead();
        int consumed = data.readableBytes() + padding;
        IncomingCall call = handler.connection().stream(id).getProperty(calls);
        PendingRequest request = call == null ? null : call.request();
        if (call == null || request == null) {
            return consumed;
        }
        Consumer<byte[]> listener = call.listener();
        Status error =
                listener == null ? request.buffer().add(data) : deliverMessages(call, request.buffer(), data, listener);
        if (error != null) {
            call.abort(error);
        } else if (last) {
            complete(call);
        } else {
            call.buffered(request.buffer().capacity());
        }
        return consumed;
    }

    /** Delivers the complete messages of a streaming client. Returns the error that ends the call, or {@code null}. */
    private static @Nullable Status deliverMessages(
            IncomingCall call, MessageBuffer buffer, ByteBuf data, Consumer<byte[]> listener) {
        while (data.isReadable() && call.request() != null) {
            Status error = buffer.add(data.readSlice(Math.min(data.readableBytes(), buffer.missing())));
            if (error != null) {
                return error;
            }
            byte[] message = buffer.message();
            if (message == null) {
                continue;
            }
            buffer.clear();
            call.messageReceived();
            try {
                listener.accept(message);
            } catch (BadMessageException cause) {
                return unmarshalError(cause);
            }
            if (call.isOverrun()) {
                return new Status(
                        Code.RESOURCE_EXHAUSTED,
                        "more than " + IncomingCall.MAX_UNSENT_RESPONSES + " responses are waiting to be read");
            }
        }
        if (!buffer.isEmpty()) {
            call.awaitRest();
        }
        return null;
    }

    private static Status unmarshalError(BadMessageException cause) {
        return new Status(Code.INTERNAL, "grpc: error unmarshalling request: " + cause.getMessage());
    }

    private void complete(IncomingCall call) {
        PendingRequest request = call.request();
        call.received();
        if (request == null) {
            return;
        }
        if (call.listener() != null && request.buffer().isEmpty()) {
            call.abort(Status.OK);
            return;
        }
        byte[] message = request.buffer().message();
        if (message == null || !(request.method() instanceof Methods.SingleRequest method)) {
            call.abort(new Status(Code.INTERNAL, "grpc: the request must contain exactly one complete message"));
            return;
        }
        if (!call.dispatch(message.length)) {
            return;
        }
        try {
            method.handler().call(new Request(message, request.headers().metadata(), origin), call);
        } catch (BadMessageException cause) {
            call.end(unmarshalError(cause));
        } catch (RuntimeException failure) {
            LOG.error("failed to handle {}", request.headers().path(), failure);
            call.end(new Status(Code.INTERNAL, "grpc: panic serving request"));
        }
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
        IncomingCall call = stream.getProperty(calls);
        if (call != null) {
            call.close();
        }
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings) throws Http2Exception {
        ServerHandlerBuilder.limitHeaderTable(handler);
        cancel(prefaceDeadline);
        prefaceDeadline = null;
        markRead();
    }

    @Override
    public void onPingRead(ChannelHandlerContext ctx, long data) {
        markRead();
    }

    @Override
    public void onPingAckRead(ChannelHandlerContext ctx, long data) {
        markRead();
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext ctx, int id, int increment) {
        markRead();
    }

    ConnectionMemory memory() {
        return memory;
    }

    GrpcLimits limits() {
        return limits;
    }

    EventExecutor loop() {
        return loop;
    }

    /** Runs a task on the event loop, inline if this is the event loop thread. */
    void onLoop(Runnable task) {
        if (loop.inEventLoop()) {
            task.run();
        } else {
            loop.execute(task);
        }
    }

    /** Writes the headers that precede the first message. */
    void writeHeaders(Http2Stream stream, Map<String, String> metadata) {
        Http2Headers headers = ResponseHeaders.initialHeaders();
        metadata.forEach(headers::add);
        handler.encoder().writeHeaders(context, stream.id(), headers, 0, false, context.newPromise());
    }

    /** Returns the number of parts in which the messages are written. */
    static int parts(byte[] messages) {
        return (messages.length + PART_BYTES - 1) / PART_BYTES;
    }

    /** Writes messages. The call is notified once per part, when it is written or discarded. */
    void write(Http2Stream stream, byte[] messages, IncomingCall call) {
        int maxFrameSize = handler.encoder().configuration().frameSizePolicy().maxFrameSize();
        for (int start = 0; start < messages.length; start += PART_BYTES) {
            int end = Math.min(start + PART_BYTES, messages.length);
            handler.encoder()
                    .flowController()
                    .addFlowControlled(
                            stream, new OutgoingData(call, frames, stream.id(), messages, start, end, maxFrameSize));
        }
        flush();
    }

    /** Writes the trailers after all queued messages. */
    void writeTrailers(Http2Stream stream, Http2Headers trailers) {
        handler.encoder().writeHeaders(context, stream.id(), trailers, 0, true, context.newPromise());
        flush();
    }

    void reset(Http2Stream stream) {
        handler.resetStream(context, stream.id(), Http2Error.CANCEL.code(), context.newPromise());
        flush();
    }

    /** Schedules a single flush for everything written in this event loop iteration. */
    private void flush() {
        if (!flushScheduled) {
            flushScheduled = true;
            loop.execute(() -> {
                flushScheduled = false;
                handler.flush(context);
            });
        }
    }
}
