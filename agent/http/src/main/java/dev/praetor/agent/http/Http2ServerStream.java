package dev.praetor.agent.http;

import dev.praetor.base.socket.LingeringInput;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One request on an HTTP/2 connection. Where {@link HttpConnection} would close its connection, this resets only the
 * stream. Confined to the connection's event loop.
 */
final class Http2ServerStream implements RequestRunner.Transport {
    /** The estimated size of a stream with its blocked handler and a small response, in bytes. */
    static final int OVERHEAD = 4 * 1024;

    /** Response bodies up to this size are part of {@link #OVERHEAD}. */
    private static final int SMALL_RESPONSE = 1024;

    /** The longest pause between window updates. It lets a client that updates every 8 MiB read at 10 KB/s. */
    static final Duration MAX_STALL = Duration.ofMinutes(15);

    private static final byte[] NO_BYTES = {};

    private final Http2ServerConnection connection;
    private final HttpServerContext server;
    private final LoopContext loop;
    private final InetSocketAddress remote;
    private final Http2Stream stream;
    private final RequestRunner runner;
    private final Http2Sender sender;

    /** {@code null} if no timeout is configured. */
    private final @Nullable ConnectionDeadlines deadlines;

    /** The body, while it is collected. */
    private @Nullable Collected collected;
    /** The body, while it is streamed to the handler. */
    private @Nullable BodyInput streamed;
    /** The received bytes that have not been returned to the client's window, because the handler is behind. */
    private int withheld;

    private boolean requestEnded;
    /** Whether body data arrived since the last check for stalls. */
    private boolean dataArrived = true;

    private @Nullable Future<?> linger;

    // What the stream holds until it closes.
    private boolean charged;
    private long heldBytes;
    /** Replaces {@link #heldBytes} once the request is a blocking query. */
    private long waitingBytes;

    private byte @Nullable [] responseBody;
    private @Nullable ClientLimit countedBy;
    private boolean transfer;
    private boolean closed;

    private record Collected(RequestHead head, BodyBuffer buffer, long limit) {}

    Http2ServerStream(
            Http2ServerConnection connection,
            HttpServerContext server,
            LoopContext loop,
            InetSocketAddress remote,
            Http2Stream stream,
            HttpTimeouts timeouts) {
        this.connection = connection;
        this.server = server;
        this.loop = loop;
        this.remote = remote;
        this.stream = stream;
        this.runner = new RequestRunner(server, loop, remote, this);
        this.sender = new Http2Sender(connection, stream, this::responseSent);
        this.deadlines = timeouts.equals(HttpTimeouts.NONE)
                ? null
                : new ConnectionDeadlines(connection.channel(), timeouts, () -> reset(Http2Error.CANCEL));
    }

    /** Reserves the stream's {@link #OVERHEAD}. Without it, the stream can only reject its request. */
    boolean reserve() {
        charged = hold(0);
        return charged;
    }

    RequestRunner runner() {
        return runner;
    }

    boolean isCharged() {
        return charged;
    }

    @Override
    public boolean hold(long bytes) {
        if (closed || !connection.memory().resize(heldBytes, OVERHEAD + bytes)) {
            return false;
        }
        heldBytes = OVERHEAD + bytes;
        return true;
    }

    /**
     * Starts the request.
     *
     * @param last whether the client has nothing more to send
     */
    void begin(HeadParser.Result parsed, boolean last) {
        requestEnded = last;
        enter(last ? ConnectionDeadlines.Phase.RESPONSE : ConnectionDeadlines.Phase.BODY);
        switch (parsed) {
            case HeadParser.Result.Accepted(RequestHead head) -> begin(head);
            case HeadParser.Result.Refused refused -> {
                RequestHead head = refused.head();
                if (head != null) {
                    runner.beginAudit(head);
                }
                send(refused.rejection().response(), head == null || hasResponseBody(head));
            }
        }
    }

    private void begin(RequestHead head) {
        if (charged && server.streams().acquire(remote)) {
            countedBy = server.streams();
            runner.begin(head);
            return;
        }
        runner.beginAudit(head);
        runner.fail(head, charged ? tooManyStreams() : outOfMemory());
    }

    @Override
    public @Nullable Response holdWaiting(long bytes) {
        if (!server.waitingStreams().acquire(remote)) {
            return tooManyStreams();
        }
        server.streams().release(remote);
        countedBy = server.waitingStreams();
        if (!connection.memory().addWaiting(OVERHEAD + bytes)) {
            return Response.text(503, server.memory().waitingRejection());
        }
        waitingBytes = OVERHEAD + bytes;
        connection.memory().resize(heldBytes, 0);
        heldBytes = 0;
        return null;
    }

    private Response tooManyStreams() {
        return Response.text(
                429,
                "Your IP is issuing too many concurrent requests: the limit is "
                        + server.settings().get().maxStreamsPerClient()
                        + ". Set limits.http_max_streams_per_client to raise it.");
    }

    private Response tooManyTransfers() {
        return Response.text(
                429,
                "Your IP is issuing too many concurrent connections: the limit is "
                        + server.settings().get().maxConnectionsPerClient()
                        + ", and each streamed request or response counts as one. Set limits.http_max_conns_per_client"
                        + " to raise it.");
    }

    private Response outOfMemory() {
        return Response.text(503, server.memory().rejection());
    }

    @Override
    public void collectBody(RequestHead head, long limit) {
        if (!hold(head.headers().size())) {
            runner.fail(head, outOfMemory());
            return;
        }
        collected =
                new Collected(head, new BodyBuffer(0, head.contentLength() < 0 ? limit : head.contentLength()), limit);
        requestBody(head);
    }

    @Override
    public boolean streamBody(RequestHead head, BodyInput body) {
        if (!beginTransfer()) {
            runner.fail(head, tooManyTransfers());
            return false;
        }
        streamed = body;
        requestBody(head);
        return true;
    }

    private boolean beginTransfer() {
        transfer = transfer || connection.beginTransfer();
        return transfer;
    }

    private void requestBody(RequestHead head) {
        if (head.contentLength() < 0 || head.contentLength() > Http2CodecUtil.DEFAULT_WINDOW_SIZE) {
            connection.enlargeWindow(stream);
        }
        if (head.expectContinue()) {
            sender.sendContinue();
        }
    }

    /** Handles a DATA frame. Returns the number of bytes by which the client's window may grow again. */
    int dataReceived(ByteBuf data, int padding, boolean last) {
        int size = data.readableBytes() + padding;
        dataArrived |= data.isReadable();
        requestEnded |= last;
        if (collected != null) {
            collect(collected, data);
        } else if (streamed != null && data.isReadable()) {
            streamed.add(ByteBufUtil.getBytes(data));
        }
        if (last) {
            byte[] body = collected == null ? NO_BYTES : collected.buffer().toArray();
            collected = null;
            streamed = null;
            enter(ConnectionDeadlines.Phase.RESPONSE);
            runner.bodyEnded(body);
        }
        withheld += size;
        return streamed == null || streamed.hasRoom() ? takeWithheld() : 0;
    }

    private int takeWithheld() {
        int bytes = withheld;
        withheld = 0;
        return bytes;
    }

    private void reopenWindow() {
        if (withheld > 0 && sender.isOpen()) {
            connection.reopenWindow(stream, takeWithheld());
        }
    }

    private void collect(Collected body, ByteBuf data) {
        long length = (long) body.buffer().length() + data.readableBytes();
        if (length > body.limit()) {
            collected = null;
            runner.bodyTooLarge(length);
            return;
        }
        body.buffer().add(data, data.readableBytes());
        if (!hold(body.head().headers().size() + body.buffer().capacity())) {
            runner.fail(body.head(), outOfMemory());
        }
    }

    @Override
    public void resumeBody() {
        connection.channel().eventLoop().execute(this::reopenWindow);
    }

    @Override
    public void respondEarly(RequestHead head, EncodedResponse response) {
        respond(head, response);
    }

    @Override
    public void respondWithFailure(RequestHead head, EncodedResponse response) {
        respond(head, response);
    }

    @Override
    public void respond(Exchange done, EncodedResponse response, boolean bodyRead) {
        RequestHead head = done.request().head();
        Streaming source = response.stream();
        if (source == null) {
            respond(head, response);
        } else if (!hasResponseBody(head)) {
            send(response, false);
            done.ended();
        } else if (sender.isOpen() && beginTransfer()) {
            sender.stream(beginResponse(response), done, source);
        } else {
            sender.discard(done, source);
            runner.fail(head, tooManyTransfers());
        }
    }

    private void respond(RequestHead head, EncodedResponse response) {
        byte[] body = response.body();
        if (!hasResponseBody(head) || body.length <= SMALL_RESPONSE) {
            send(response, hasResponseBody(head));
        } else if (connection.memory().retain(body)) {
            responseBody = body;
            send(response, true);
        } else if (head.method().equals("GET")) {
            send(EncodedResponse.of(outOfMemory(), EncodedResponse.Scope.ENDPOINT), true);
        } else {
            // The write may have been applied, so an error status would be wrong.
            runner.completeAudit(response.status());
            reset(Http2Error.INTERNAL_ERROR);
        }
    }

    private static boolean hasResponseBody(RequestHead head) {
        return !head.method().equals("HEAD");
    }

    private void send(EncodedResponse response, boolean withBody) {
        if (sender.isOpen()) {
            sender.send(beginResponse(response), withBody ? response.body() : NO_BYTES);
        }
    }

    /** Returns the response's fields. The rest of the request body is discarded from now on. */
    private Http2Headers beginResponse(EncodedResponse response) {
        runner.completeAudit(response.status());
        enter(ConnectionDeadlines.Phase.RESPONSE);
        collected = null;
        streamed = null;
        reopenWindow();
        return Http2Heads.response(response, loop.writer(), server.clock().wallMillis());
    }

    /**
     * Gives a client that is still sending some time to stop. An immediate reset is allowed, but some clients then
     * report the reset instead of the response.
     */
    private void responseSent() {
        if (!requestEnded && sender.isOpen()) {
            linger = connection
                    .channel()
                    .eventLoop()
                    .schedule(
                            () -> reset(Http2Error.NO_ERROR),
                            LingeringInput.MAX_DURATION.toMillis(),
                            TimeUnit.MILLISECONDS);
        }
    }

    void windowUpdated() {
        sender.windowUpdated();
    }

    /**
     * Ends the stream if its client has stopped sending or reading.
     *
     * @param othersRejected whether a request has recently been rejected for lack of memory
     */
    void checkStalls(boolean connectionWindowStalled, boolean othersRejected) {
        if (!sender.isOpen()) {
            return;
        }
        long stalledSeconds = sender.checkStall(connectionWindowStalled) * WriteStallDetector.TIMEOUT_SECONDS;
        if (stalledSeconds > 0 && !mayStall(stalledSeconds, othersRejected)) {
            reset(Http2Error.CANCEL);
        } else if (collected != null && !dataArrived && connection.memory().isLarge()) {
            hold(0);
            runner.fail(collected.head(), Response.text(408, ReadStallDetector.MESSAGE));
        }
        dataArrived = false;
    }

    /**
     * A slow reader looks like one that has stopped, because clients with large windows update them only after reading
     * megabytes. So a stalled response stays while nobody else needs its memory. Allowing time in proportion to the
     * bytes sent would instead let a stopped client crowd out others for hours.
     */
    private boolean mayStall(long seconds, boolean othersRejected) {
        return seconds < MAX_STALL.toSeconds()
                && !othersRejected
                && connection.memory().retainStalled(responseBody);
    }

    private void enter(ConnectionDeadlines.Phase phase) {
        if (deadlines != null && sender.isOpen()) {
            deadlines.enter(phase);
        }
    }

    /** Aborts the request. Netty closes the stream once the reset has been sent. */
    void reset(Http2Error error) {
        if (sender.isOpen()) {
            connection.reset(stream, error);
        }
        cancel();
    }

    private void cancel() {
        collected = null;
        streamed = null;
        runner.cancel();
        sender.stop();
    }

    /** Cancels the request if it is still in progress, and releases what the stream holds. Call it once. */
    void close() {
        closed = true;
        cancel();
        if (deadlines != null) {
            deadlines.enter(ConnectionDeadlines.Phase.CLOSED);
        }
        if (linger != null) {
            linger.cancel(false);
        }
        connection.memory().resize(heldBytes, 0);
        heldBytes = 0;
        connection.memory().removeWaiting(waitingBytes);
        if (responseBody != null) {
            connection.memory().release(responseBody);
        }
        if (countedBy != null) {
            countedBy.release(remote);
        }
        if (transfer) {
            connection.endTransfer();
        }
    }
}
