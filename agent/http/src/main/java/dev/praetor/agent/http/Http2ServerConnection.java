package dev.praetor.agent.http;

import dev.praetor.grpc.http2.ReceiveWindows;
import dev.praetor.grpc.http2.ServerHandlerBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * One HTTP/2 connection of the HTTPS port. Confined to its event loop.
 *
 * <p>The limits of HTTP/1.1 assume one request per connection: {@code limits.http_max_conns_per_client} bounds
 * everything that a connection holds without counting it. Here a connection has up to {@link #MAX_STREAMS} requests, so
 * that bound would grow a thousandfold. The invariant is that <em>a connection holds no more uncounted memory than two
 * HTTP/1.1 connections do</em>, one for its blocking queries and one for its other requests:
 *
 * <ul>
 *   <li>Streams, incomplete header blocks, request bodies and unsent response bodies are charged to
 *       {@link Http2Memory}.
 *   <li>A <em>transfer</em> is a streamed request or response body, such as a snapshot or a log monitor. Other threads
 *       fill its buffers, so each one after the connection's first counts as a connection instead.
 *   <li>{@link Http2Gate} bounds the frames that flow control does not cover.
 * </ul>
 *
 * <p>Netty's multiplexer would give each stream a channel, and so let {@link HttpConnection} serve it. But each of those
 * channels buffers 64 KiB in both directions, outside any limit.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the stream or the connection
final class Http2ServerConnection extends Http2EventAdapter implements Http2Gate.Listener {
    /** Clients open another connection, or wait, when one has this many requests. */
    static final int MAX_STREAMS = 1024;

    /** The streams that may get an error response although their memory was denied. Further ones are refused. */
    private static final int MAX_UNCHARGED_STREAMS = 16;

    private final HttpServerContext server;
    private final LoopContext loop;
    private final Channel channel;
    private final InetSocketAddress remote;
    private final HttpTimeouts timeouts;
    private final Http2ConnectionHandler handler;
    private final ChannelHandlerContext context;
    private final Http2Gate gate;
    private final Http2Memory memory;
    private final ConnectionDeadlines deadlines;
    private final Map<Integer, Http2ServerStream> streams = new HashMap<>();

    private int unchargedStreams;
    private int transfers;
    private boolean inHeaderBlock;
    private long headerBlockBytes;
    /** Whether a header block grew or ended since the last check for stalls. */
    private boolean headerBlockGrew;
    /** Whether the client enlarged the connection's window since the last check for stalls. */
    private boolean windowUpdated;

    /** {@link BodyMemory#shortages} at the last check for stalls, and at the check before it. */
    private long lastShortages;

    private long earlierShortages;

    private boolean flushScheduled;

    private Http2ServerConnection(
            HttpServerContext server, LoopContext loop, Channel channel, InetSocketAddress remote) {
        HttpSettings settings = server.settings().get();
        this.server = server;
        this.loop = loop;
        this.channel = channel;
        this.remote = remote;
        this.timeouts = settings.timeouts();
        this.memory = new Http2Memory(server.memory(), remote);
        this.lastShortages = server.memory().shortages();
        this.earlierShortages = lastShortages;
        this.deadlines = new ConnectionDeadlines(channel, timeouts);
        this.handler =
                ServerHandlerBuilder.newHandler(MAX_STREAMS, (long) settings.maxHeaderBytes() + RequestParser.SLACK);
        this.gate = new Http2Gate(channel, this);
        this.context = channel.pipeline().addLast(gate, handler).context(handler);
    }

    /** Serves HTTP/2 on a channel, starting with the client's preface. */
    static void install(HttpServerContext server, LoopContext loop, Channel channel, InetSocketAddress remote) {
        new Http2ServerConnection(server, loop, channel, remote).start();
    }

    private void start() {
        handler.decoder().frameListener(this);
        handler.connection().addListener(this);
        long seconds = WriteStallDetector.TIMEOUT_SECONDS;
        Future<?> checks =
                channel.eventLoop().scheduleWithFixedDelay(this::checkStalls, seconds, seconds, TimeUnit.SECONDS);
        updateDeadlines();
        channel.closeFuture().addListener(_ -> {
            checks.cancel(false);
            deadlines.enter(ConnectionDeadlines.Phase.CLOSED);
            memory.resize(headerBlockBytes, 0);
            headerBlockBytes = 0;
        });
        flush();
    }

    @Override
    public void inputProcessed(HeaderBlockScanner blocks) {
        if (!channel.isOpen()) {
            return;
        }
        if (!memory.resize(headerBlockBytes, blocks.blockBytes())) {
            goAway(Http2Error.ENHANCE_YOUR_CALM, server.memory().rejection());
            channel.close();
            return;
        }
        headerBlockGrew |= blocks.blockBytes() != headerBlockBytes;
        headerBlockBytes = blocks.blockBytes();
        inHeaderBlock = blocks.isInBlock();
        updateDeadlines();
    }

    private void updateDeadlines() {
        if (!channel.isOpen()) {
            return;
        }
        if (inHeaderBlock) {
            deadlines.enter(ConnectionDeadlines.Phase.HEADERS);
        } else {
            deadlines.enter(streams.isEmpty() ? ConnectionDeadlines.Phase.IDLE : ConnectionDeadlines.Phase.STREAMS);
        }
    }

    /** Ends whatever holds memory and has made no progress since the last check. */
    private void checkStalls() {
        if (inHeaderBlock && !headerBlockGrew && memory.isLarge()) {
            // No other frame can arrive before the block is complete, so the whole connection is stuck.
            channel.close();
            return;
        }
        boolean windowStalled =
                !windowUpdated && isWindowClosed(handler.connection().connectionStream());
        headerBlockGrew = false;
        windowUpdated = false;
        // It takes two checks to see a stall, so look back as far.
        long shortages = server.memory().shortages();
        boolean othersRejected = shortages != earlierShortages;
        earlierShortages = lastShortages;
        lastShortages = shortages;
        for (Http2ServerStream stream : List.copyOf(streams.values())) {
            stream.checkStalls(windowStalled, othersRejected);
        }
    }

    @Override
    public void shutDown() {
        if (!handler.connection().goAwaySent()) {
            goAway(Http2Error.NO_ERROR, "");
        }
    }

    @Override
    public void endWaits() {
        List.copyOf(streams.values()).forEach(stream -> stream.runner().endWait());
    }

    @Override
    public boolean isBusy() {
        return streams.values().stream().anyMatch(stream -> stream.runner().isBusy());
    }

    private void goAway(Http2Error error, String reason) {
        handler.goAway(
                context,
                handler.connection().remote().lastStreamCreated(),
                error.code(),
                Unpooled.copiedBuffer(reason, StandardCharsets.UTF_8),
                context.newPromise());
        flush();
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ctx,
            int id,
            Http2Headers fields,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean last) {
        onHeadersRead(ctx, id, fields, padding, last);
    }

    @Override
    public void onHeadersRead(ChannelHandlerContext ctx, int id, Http2Headers fields, int padding, boolean last) {
        headerBlockGrew = true;
        Http2ServerStream known = streams.get(id);
        if (known != null) {
            // As over HTTP/1.1, trailers are ignored.
            known.dataReceived(Unpooled.EMPTY_BUFFER, 0, last);
            return;
        }
        deadlines.headersReceived();
        for (Map.Entry<CharSequence, CharSequence> field : fields) {
            gate.charge(field.getKey().length() + field.getValue().length());
        }
        Http2ServerStream stream =
                new Http2ServerStream(this, server, loop, remote, handler.connection().stream(id), timeouts);
        streams.put(id, stream);
        inHeaderBlock = false;
        updateDeadlines();
        if (!stream.reserve()) {
            unchargedStreams++;
        }
        if (!stream.isCharged() && unchargedStreams > MAX_UNCHARGED_STREAMS) {
            stream.reset(Http2Error.REFUSED_STREAM);
        } else {
            stream.begin(Http2Heads.request(fields, last), last);
        }
    }

    @Override
    public int onDataRead(ChannelHandlerContext ctx, int id, ByteBuf data, int padding, boolean last) {
        Http2ServerStream stream = streams.get(id);
        return stream == null ? data.readableBytes() + padding : stream.dataReceived(data, padding, last);
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext ctx, int id, int increment) {
        windowUpdated |= id == 0;
        Http2ServerStream stream = streams.get(id);
        if (stream != null) {
            stream.windowUpdated();
        }
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings) throws Http2Exception {
        ServerHandlerBuilder.limitHeaderTable(handler);
    }

    @Override
    public void onStreamClosed(Http2Stream closed) {
        Http2ServerStream stream = streams.remove(closed.id());
        if (stream != null) {
            unchargedStreams -= stream.isCharged() ? 0 : 1;
            stream.close();
            updateDeadlines();
        }
    }

    Channel channel() {
        return channel;
    }

    Http2Memory memory() {
        return memory;
    }

    /** Counts a transfer, or returns false if the client is at its connection limit. */
    boolean beginTransfer() {
        if (transfers > 0 && !server.connections().acquire(remote)) {
            return false;
        }
        transfers++;
        return true;
    }

    void endTransfer() {
        transfers--;
        if (transfers > 0) {
            server.connections().release(remote);
        }
    }

    /** Whether the client accepts no more data on a stream. */
    boolean isWindowClosed(Http2Stream stream) {
        return handler.encoder().flowController().windowSize(stream) <= 0;
    }

    /** Lets the client send a large body without waiting for a round trip every 64 KiB. */
    void enlargeWindow(Http2Stream stream) {
        try {
            ReceiveWindows.enlarge(handler, stream);
        } catch (Http2Exception cause) {
            handler.onError(context, true, cause);
        }
        flush();
    }

    /** Lets the client send more on a stream that had paused. */
    void reopenWindow(Http2Stream stream, int bytes) {
        try {
            handler.decoder().flowController().consumeBytes(stream, bytes);
        } catch (Http2Exception cause) {
            handler.onError(context, true, cause);
        }
        flush();
    }

    ChannelFuture writeHeaders(Http2Stream stream, Http2Headers fields, boolean last) {
        flush();
        return handler.encoder().writeHeaders(context, stream.id(), fields, 0, last, context.newPromise());
    }

    /** The future completes when the socket has accepted the data, or when the stream closes first. */
    ChannelFuture writeData(Http2Stream stream, ByteBuf data, boolean last) {
        flush();
        return handler.encoder().writeData(context, stream.id(), data, 0, last, context.newPromise());
    }

    void reset(Http2Stream stream, Http2Error error) {
        flush();
        handler.encoder().writeRstStream(context, stream.id(), error.code(), context.newPromise());
    }

    /** Schedules a single flush for everything written in this iteration of the event loop. */
    private void flush() {
        if (!flushScheduled) {
            flushScheduled = true;
            channel.eventLoop().execute(() -> {
                flushScheduled = false;
                handler.flush(context);
            });
        }
    }
}
