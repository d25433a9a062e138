package dev.praetor.grpc.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2LocalFlowController;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The client side of an HTTP/2 connection. {@link ClientConnection} runs gRPC calls on it, {@link BlockingClient}
 * runs health checks, and {@link RelayPool} relays calls. Confined to the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection and its streams.
final class Http2Client extends Http2EventAdapter {

    /** The maximum size of a response's headers, and of its trailers. */
    private static final int MAX_HEADER_BYTES = 64 * 1024;

    /** A connection with this many unsent bytes has a server that is not reading, and opens no more streams. */
    private static final int MAX_UNSENT_BYTES = 1 << 20;

    private final Http2ConnectionHandler handler;
    private final ChannelHandlerContext context;
    private final Http2Connection.PropertyKey listeners;
    private long lastReadAt = System.nanoTime();

    /** Negative once the IDs are exhausted. */
    private int nextStreamId = 1;

    /** Set only for a {@linkplain #shared shared} connection. */
    private @Nullable Consumer<Http2Client> onReady;

    private boolean ready;
    private boolean pingAcknowledged;
    private boolean retired;
    private @Nullable String failure;

    /** Receives the response of one stream. */
    interface StreamListener {

        /** Called for the headers and again for the trailers. */
        void headers(Http2Headers headers, boolean last);

        /** Called for each DATA frame. The buffer is valid only during the call. */
        void data(ByteBuf data, boolean last);

        /** Called before {@link #closed} if the server resets the stream. */
        default void reset(long errorCode) {}

        /** Called at least once when the stream ends for any reason, or cannot be opened. */
        void closed();
    }

    /** Starts HTTP/2 on a new connection. */
    static Http2Client over(Channel channel) {
        return over(channel, true);
    }

    /** @param validateHeaders false to accept headers that HTTP/2 forbids but Go's HTTP client tolerates */
    static Http2Client over(Channel channel, boolean validateHeaders) {
        return over(channel, new Http2ConnectionHandlerBuilder().server(false).validateHeaders(validateHeaders));
    }

    /**
     * Starts HTTP/2 for streams whose readers have different speeds. Each listener must {@link #acknowledge} its data,
     * and one that does not holds up only its own stream.
     *
     * @param onReady runs once, when the server's settings have arrived
     */
    static Http2Client shared(Channel channel, Consumer<Http2Client> onReady) {
        Http2Connection connection = new DefaultHttp2Connection(false);
        connection
                .local()
                .flowController(new DefaultHttp2LocalFlowController(
                        connection,
                        DefaultHttp2LocalFlowController.DEFAULT_WINDOW_UPDATE_RATIO,
                        /* autoRefillConnectionWindow= */ true));
        Http2Client client = over(channel, new Http2ConnectionHandlerBuilder().connection(connection));
        client.onReady = onReady;
        return client;
    }

    private static Http2Client over(Channel channel, Http2ConnectionHandlerBuilder builder) {
        Http2ConnectionHandler handler = builder.frameListener(new Http2FrameAdapter())
                .initialSettings(
                        new Http2Settings().maxHeaderListSize(MAX_HEADER_BYTES).pushEnabled(false))
                .gracefulShutdownTimeoutMillis(0)
                .build();
        channel.pipeline().addLast(handler, new CloseOnError());
        Http2Client client = new Http2Client(handler, channel.pipeline().context(handler));
        handler.decoder().frameListener(client);
        handler.connection().addListener(client);
        return client;
    }

    private Http2Client(Http2ConnectionHandler handler, ChannelHandlerContext context) {
        this.handler = handler;
        this.context = context;
        this.listeners = handler.connection().newKey();
    }

    /** Sends a complete request and returns its stream ID, or 0 if the connection can open no more streams. */
    int request(Http2Headers headers, byte[] body, StreamListener listener) {
        int id = open(headers, listener);
        if (id != 0) {
            write(id, body, true);
        }
        return id;
    }

    /** Sends a part of a request's body, and returns the write's future. */
    ChannelFuture write(int id, byte[] data, boolean last) {
        ChannelFuture written =
                handler.encoder().writeData(context, id, Unpooled.wrappedBuffer(data), 0, last, context.newPromise());
        handler.flush(context);
        return written;
    }

    /** Starts a request and returns its stream ID, or 0. The headers are flushed with the first part of the body. */
    int open(Http2Headers headers, StreamListener listener) {
        return open(headers, false, listener);
    }

    /** Sends a request that ends with its headers. Some servers reject a GET that is followed by an empty DATA frame. */
    void requestWithoutBody(Http2Headers headers, StreamListener listener) {
        open(headers, true, listener);
        handler.flush(context);
    }

    private int open(Http2Headers headers, boolean last, StreamListener listener) {
        int id = nextStreamId;
        if (!context.channel().isActive() || id < 0) {
            listener.closed();
            return 0;
        }
        nextStreamId += 2;
        lastReadAt = isIdle() ? System.nanoTime() : lastReadAt;
        handler.encoder()
                .writeHeaders(context, id, headers, 0, last, context.newPromise())
                .addListener(done -> {
                    if (!done.isSuccess()) {
                        listener.closed();
                    }
                });
        Http2Stream stream = handler.connection().stream(id);
        if (stream != null) {
            stream.setProperty(listeners, listener);
        }

        return id;
    }

    /** Raises the receive windows of a stream and of the connection, for a response that carries bulk data. */
    void enlargeWindows(int id) {
        Http2Stream stream = handler.connection().stream(id);
        if (id == 0 || stream == null) {
            return;
        }
        try {
            ReceiveWindows.enlarge(handler, stream);
        } catch (Http2Exception failure) {
            handler.onError(context, false, failure);
        }
    }

    /** Returns whether a stream may be opened, given the server's limit and the caller's. */
    boolean canOpen(int maxStreams) {
        Http2Connection connection = handler.connection();
        return context.channel().isActive()
                && context.channel().bytesBeforeWritable() < MAX_UNSENT_BYTES
                && nextStreamId > 0
                && !connection.goAwayReceived()
                && connection.local().canOpenStream()
                && connection.numActiveStreams() < maxStreams;
    }

    /** Lets the server send this many more bytes on a stream of a {@linkplain #shared shared} connection. */
    void acknowledge(int id, int bytes) {
        Http2Stream stream = handler.connection().stream(id);
        try {
            if (id > 0 && stream != null && handler.decoder().flowController().consumeBytes(stream, bytes)) {
                handler.flush(context);
            }
        } catch (Http2Exception failure) {
            handler.onError(context, false, failure);
        }
    }

    /** Resets a stream unless it has already ended. */
    void cancel(int id) {
        if (id > 0 && handler.connection().stream(id) != null) {
            handler.resetStream(context, id, Http2Error.CANCEL.code(), context.newPromise());
            handler.flush(context);
        }
    }

    void ping() {
        pingAcknowledged = false;
        handler.encoder().writePing(context, false, System.nanoTime(), context.newPromise());
        handler.flush(context);
    }

    /** Returns whether an acknowledgment has arrived since the last {@link #ping}. */
    boolean isPingAcknowledged() {
        return pingAcknowledged;
    }

    /** Returns whether the server has sent its preface. */
    boolean isReady() {
        return ready;
    }

    /** Returns the connection error that either side reported first, in Go's wording, or {@code null}. */
    @Nullable
    String failure() {
        return failure;
    }

    /** Pings the server while streams are open, and closes the connection if nothing arrives within the timeout. */
    void keepAlive(Duration interval, Duration timeout) {
        schedule(interval, () -> {
            if (!context.channel().isActive()) {
                return;
            }
            if (!isIdle()) {
                long pingSentAt = System.nanoTime();
                ping();
                schedule(timeout, () -> closeIfSilentSince(pingSentAt));
            }
            keepAlive(interval, timeout);
        });
    }

    private void closeIfSilentSince(long nanoTime) {
        if (lastReadAt - nanoTime < 0) {
            context.close();
        }
    }

    private void schedule(Duration delay, Runnable task) {
        context.executor().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Closes the connection once it has no streams. */
    void retire() {
        retired = true;
        closeIfIdle();
    }

    private void closeIfIdle() {
        if (isIdle()) {
            context.close();
        }
    }

    boolean isIdle() {
        return handler.connection().numActiveStreams() == 0;
    }

    private @Nullable StreamListener listener(int id) {
        Http2Stream stream = handler.connection().stream(id);
        return stream == null ? null : stream.getProperty(listeners);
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
        StreamListener listener = listener(id);
        if (listener != null) {
            listener.headers(headers, last);
        }
    }

    @Override
    public int onDataRead(ChannelHandlerContext from, int id, ByteBuf data, int padding, boolean last) {
        lastReadAt = System.nanoTime();
        int consumed = data.readableBytes() + padding;
        StreamListener listener = listener(id);
        if (listener != null) {
            listener.data(data, last);
        }
        return onReady == null ? consumed : padding;
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext from, int id, long errorCode) {
        StreamListener listener = listener(id);
        if (listener != null) {
            listener.reset(errorCode);
        }
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext from, Http2Settings settings) throws Http2Exception {
        if (!ready && onReady != null) {
            Http2LocalFlowController windows = handler.decoder().flowController();
            Http2Stream whole = handler.connection().connectionStream();
            windows.incrementWindowSize(whole, ReceiveWindows.LARGE_BYTES - windows.initialWindowSize(whole));
            ready = true;
            onReady.accept(this);
        }
        ready = true;
    }

    @Override
    public void onPingAckRead(ChannelHandlerContext from, long data) {
        lastReadAt = System.nanoTime();
        pingAcknowledged = true;
    }

    @Override
    public void onGoAwayReceived(int lastStreamId, long errorCode, ByteBuf debugData) {
        if (failure == null && errorCode != Http2Error.NO_ERROR.code()) {
            failure = "http2: server sent GOAWAY and closed the connection; ErrCode=" + errorCode;
        }
    }

    @Override
    public void onGoAwaySent(int lastStreamId, long errorCode, ByteBuf debugData) {
        if (failure == null && errorCode != Http2Error.NO_ERROR.code()) {
            failure = "connection error: " + Http2Error.valueOf(errorCode);
        }
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
        StreamListener listener = stream.getProperty(listeners);
        if (listener != null) {
            listener.closed();
        }
        if (retired) {
            context.executor().execute(this::closeIfIdle);
        }
    }
}
