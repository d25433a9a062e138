package dev.praetor.grpc.http2;

import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC client connection that multiplexes unary and server-streaming calls. Calls can be started from any thread; all
 * state is confined to the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection and its calls.
public final class ClientConnection extends Http2EventAdapter {

    /** The keepalive ping interval while calls are open, and the ping timeout (wire-grpc.md section 3.2). */
    private static final Duration PING_INTERVAL = Duration.ofSeconds(30);

    private static final Duration PING_TIMEOUT = Duration.ofSeconds(10);

    /** The maximum message size in bytes. */
    private static final int MAX_MESSAGE_BYTES = 8 << 20;

    /** The maximum bytes buffered for incomplete messages, across all calls. */
    private static final long MAX_BUFFERED_BYTES =
            Math.max(2L * MAX_MESSAGE_BYTES, Runtime.getRuntime().maxMemory() / 16);

    private static final AsciiString POST = AsciiString.cached("POST");
    private static final AsciiString HTTP = AsciiString.cached("http");
    private static final AsciiString GRPC = AsciiString.cached("application/grpc");
    private static final AsciiString TRAILERS = AsciiString.cached("trailers");

    private static final Status LOST = new Status(Code.UNAVAILABLE, "the connection to the server was lost");

    private final Http2ConnectionHandler handler;
    private final ChannelHandlerContext context;
    private final String authority;
    private final Http2Connection.PropertyKey calls;
    private long lastReadAt = System.nanoTime();
    private boolean retired;
    private long buffered;

    /** A call's listener and its partially received message. */
    private static final class Call {

        private final ResponseListener replies;
        private final RequestBody body = RequestBody.ofAnswer(MAX_MESSAGE_BYTES);
        private boolean ended;
        private int buffered;

        Call(ResponseListener replies) {
            this.replies = replies;
        }

        void end(Status status) {
            if (!ended) {
                ended = true;
                replies.ended(status);
            }
        }
    }

    /** A handle for cancelling a call. */
    public interface Open {

        /** Cancels the call. Its listener is not notified again. Idempotent. */
        void cancel();
    }

    private ClientConnection(Http2ConnectionHandler handler, ChannelHandlerContext context, String authority) {
        this.handler = handler;
        this.context = context;
        this.authority = authority;
        this.calls = handler.connection().newKey();
    }

    /**
     * Starts gRPC on a new connection. Must be called on its event loop.
     *
     * @param authority the value of the {@code :authority} header
     */
    public static ClientConnection over(Channel channel, String authority) {
        Http2ConnectionHandler handler = new Http2ConnectionHandlerBuilder()
                .server(false)
                .frameListener(new Http2FrameAdapter())
                .initialSettings(Http2Settings.defaultSettings().pushEnabled(false))
                .gracefulShutdownTimeoutMillis(0)
                .build();
        channel.pipeline().addLast(handler, new CloseOnError());
        ClientConnection made = new ClientConnection(handler, channel.pipeline().context(handler), authority);
        handler.decoder().frameListener(made);
        handler.connection().addListener(made);
        made.scheduleKeepalive();
        return made;
    }

    /**
     * Starts a call.
     *
     * @param method {@code package.Service/Method}
     * @param request framed as by {@link dev.praetor.grpc.proto.MessageWriter#framed}
     */
    public Open call(String method, byte[] request, ResponseListener replies) {
        Call call = new Call(replies);
        int[] id = {0};
        onLoop(() -> {
            if (call.ended) {
                return;
            }
            id[0] = handler.connection().local().incrementAndGetNextStreamId();
            if (!context.channel().isActive() || id[0] < 0) {
                call.end(LOST);
                return;
            }
            begin(id[0], method, request, call);
        });
        return () -> onLoop(() -> {
            call.ended = true;
            if (id[0] > 0 && handler.connection().stream(id[0]) != null) {
                handler.resetStream(context, id[0], Http2Error.CANCEL.code(), context.newPromise());
                handler.flush(context);
            }
        });
    }

    private void begin(int id, String method, byte[] request, Call call) {
        Http2Headers headers = new DefaultHttp2Headers()
                .method(POST)
                .scheme(HTTP)
                .path("/" + method)
                .authority(authority)
                .add("content-type", GRPC)
                .add("te", TRAILERS);
        lastReadAt = isIdle() ? System.nanoTime() : lastReadAt;
        handler.encoder()
                .writeHeaders(context, id, headers, 0, false, context.newPromise())
                .addListener(done -> {
                    if (!done.isSuccess()) {
                        call.end(LOST);
                    }
                });
        Http2Stream stream = handler.connection().stream(id);
        if (stream != null) {
            stream.setProperty(calls, call);
        }
        handler.encoder().writeData(context, id, Unpooled.wrappedBuffer(request), 0, true, context.newPromise());
        handler.flush(context);
    }

    /** Closes the connection once it has no calls. The caller must not start new ones. Thread-safe. */
    public void retire() {
        onLoop(() -> {
            retired = true;
            closeIfIdle();
        });
    }

    private void closeIfIdle() {
        if (retired && isIdle()) {
            context.close();
        }
    }

    private boolean isIdle() {
        return handler.connection().numActiveStreams() == 0;
    }

    private void scheduleKeepalive() {
        context.executor().schedule(this::keepalive, PING_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void keepalive() {
        if (!context.channel().isActive()) {
            return;
        }
        if (!isIdle()) {
            long pingSentAt = System.nanoTime();
            handler.encoder().writePing(context, false, pingSentAt, context.newPromise());
            handler.flush(context);
            context.executor()
                    .schedule(
                            () -> {
                                if (lastReadAt - pingSentAt < 0) {
                                    context.close();
                                }
                            },
                            PING_TIMEOUT.toNanos(),
                            TimeUnit.NANOSECONDS);
        }
        scheduleKeepalive();
    }

    private void onLoop(Runnable task) {
        EventExecutor loop = context.executor();
        if (loop.inEventLoop()) {
            task.run();
        } else {
            loop.execute(task);
        }
    }

    private @Nullable Call callOf(int id) {
        Http2Stream stream = handler.connection().stream(id);
        return stream == null ? null : stream.getProperty(calls);
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext from,
            int id,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean last) {
        onHeadersRead(from, id, headers, padding, last);
    }

    @Override
    public void onHeadersRead(ChannelHandlerContext from, int id, Http2Headers headers, int padding, boolean last) {
        lastReadAt = System.nanoTime();
        Call call = callOf(id);
        if (last && call != null) {
            call.end(ResponseHeaders.status(headers));
        }
    }

    @Override
    public int onDataRead(ChannelHandlerContext from, int id, ByteBuf data, int padding, boolean last) {
        lastReadAt = System.nanoTime();
        int taken = data.readableBytes() + padding;
        Call call = callOf(id);
        if (call != null && !call.ended) {
            Status refusal = read(call, data);
            if (refusal == null) {
                refusal = countBuffer(call);
            }
            if (refusal != null) {
                call.end(refusal);
                handler.resetStream(context, id, Http2Error.CANCEL.code(), context.newPromise());
            }
        }
        return taken;
    }

    private @Nullable Status countBuffer(Call call) {
        int now = call.ended || call.body.isEmpty() ? 0 : call.body.capacity();
        buffered += now - call.buffered;
        call.buffered = now;
        return now > 0 && buffered > MAX_BUFFERED_BYTES
                ? new Status(
                        Code.RESOURCE_EXHAUSTED,
                        "gRPC memory limit exceeded: incomplete responses may hold " + MAX_BUFFERED_BYTES + " bytes")
                : null;
    }

    private static @Nullable Status read(Call call, ByteBuf data) {
        while (data.isReadable() && !call.ended) {
            Status refusal = call.body.add(data.readSlice(Math.min(data.readableBytes(), call.body.missing())));
            if (refusal != null) {
                return refusal;
            }
            byte[] message = call.body.message();
            if (message != null) {
                call.body.clear();
                call.replies.message(message);
            }
        }
        return null;
    }

    @Override
    public void onPingAckRead(ChannelHandlerContext from, long data) {
        lastReadAt = System.nanoTime();
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
        Call call = stream.getProperty(calls);
        if (call != null) {
            call.end(LOST);
            countBuffer(call);
        }
        if (retired) {
            context.executor().execute(this::closeIfIdle);
        }
    }
}
