package dev.praetor.grpc.http2;

import dev.praetor.grpc.Replies;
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
 * A connection to a server that speaks gRPC, with any number of calls that send one message each. Calls may be made on any thread; all else is owned by the connection's
 * event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write that fails ends the connection, and with it the calls
public final class ClientConnection extends Http2EventAdapter {

    /** How often a server is asked whether it is there while calls are open, and how long it has to say so (wire-grpc.md section 3.2). */
    private static final Duration ASK = Duration.ofSeconds(30);

    private static final Duration REPLY = Duration.ofSeconds(10);

    /** The largest message that is taken, in bytes. */
    private static final int LARGEST = 8 << 20;

    /** Bytes that the incomplete messages of all calls may take. */
    private static final long MOST_BUFFERED =
            Math.max(2L * LARGEST, Runtime.getRuntime().maxMemory() / 16);

    private static final AsciiString POST = AsciiString.cached("POST");
    private static final AsciiString HTTP = AsciiString.cached("http");
    private static final AsciiString GRPC = AsciiString.cached("application/grpc");
    private static final AsciiString TRAILERS = AsciiString.cached("trailers");

    private static final Status LOST = new Status(Code.UNAVAILABLE, "the connection to the server is lost");

    private final Http2ConnectionHandler handler;
    private final ChannelHandlerContext context;
    private final String authority;
    private final Http2Connection.PropertyKey calls;
    private long heardAt = System.nanoTime();
    private boolean retired;
    private long buffered;

    /** One call: its listener, and what has come of the next message. */
    private static final class Call {

        private final Replies replies;
        private final RequestBody body = RequestBody.ofAnswer(LARGEST);
        private boolean ended;
        private int buffered;

        Call(Replies replies) {
            this.replies = replies;
        }

        void end(Status status) {
            if (!ended) {
                ended = true;
                replies.ended(status);
            }
        }
    }

    /** A call that may be given up. */
    public interface Open {

        /** Gives it up; its listener hears nothing any more. Idempotent. */
        void cancel();
    }

    private ClientConnection(Http2ConnectionHandler handler, ChannelHandlerContext context, String authority) {
        this.handler = handler;
        this.context = context;
        this.authority = authority;
        this.calls = handler.connection().newKey();
    }

    /**
     * Speaks gRPC on a connection from its first byte on. Only on its event loop.
     *
     * @param authority how the server is called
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
        made.watch();
        return made;
    }

    /**
     * Makes a call.
     *
     * @param method {@code package.Service/Method}
     * @param request framed as by {@link dev.praetor.grpc.proto.MessageWriter#framed}
     */
    public Open call(String method, byte[] request, Replies replies) {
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
        heardAt = quiet() ? System.nanoTime() : heardAt;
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

    /** Makes no new calls: the connection closes as soon as it has none. Any thread. */
    public void retire() {
        onLoop(() -> {
            retired = true;
            closeIfIdle();
        });
    }

    private void closeIfIdle() {
        if (retired && quiet()) {
            context.close();
        }
    }

    private boolean quiet() {
        return handler.connection().numActiveStreams() == 0;
    }

    private void watch() {
        context.executor().schedule(this::look, ASK.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void look() {
        if (!context.channel().isActive()) {
            return;
        }
        if (!quiet()) {
            long asked = System.nanoTime();
            handler.encoder().writePing(context, false, asked, context.newPromise());
            handler.flush(context);
            context.executor()
                    .schedule(
                            () -> {
                                if (heardAt - asked < 0) {
                                    context.close();
                                }
                            },
                            REPLY.toNanos(),
                            TimeUnit.NANOSECONDS);
        }
        watch();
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
        heardAt = System.nanoTime();
        Call call = callOf(id);
        if (last && call != null) {
            call.end(Heads.status(headers));
        }
    }

    @Override
    public int onDataRead(ChannelHandlerContext from, int id, ByteBuf data, int padding, boolean last) {
        heardAt = System.nanoTime();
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
        return now > 0 && buffered > MOST_BUFFERED
                ? new Status(
                        Code.RESOURCE_EXHAUSTED,
                        "gRPC memory limit exceeded: incomplete responses may hold " + MOST_BUFFERED + " bytes")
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
        heardAt = System.nanoTime();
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
