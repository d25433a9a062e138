package dev.praetor.agent.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One HTTP/1.x connection. It parses requests for its {@link RequestRunner} and sends the responses. It is the last
 * handler of its channel and is confined to the channel's event loop.
 *
 * <p>Requests are served in order. Pipelined input stays unparsed until its turn, and reading pauses when too much is
 * buffered. The connection keeps reading while a handler runs, to notice a disconnect. If a response leaves part of the
 * request unread, {@link Linger} closes the connection so that the client still receives the response.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel, which channelInactive sees
final class HttpConnection extends ChannelInboundHandlerAdapter implements RequestRunner.Transport {
    private static final Logger LOG = LoggerFactory.getLogger("agent.http");

    /** Reading pauses when more pipelined bytes than this are buffered. */
    private static final int MAX_PIPELINED_BYTES = 64 * 1024;

    /** The largest unread body that is discarded to keep the connection open. */
    private static final int MAX_DROPPED_BODY = 256 * 1024;

    /** The number of parser steps before yielding to other connections. A small request takes one or two. */
    private static final int STEPS_PER_TURN = 64;

    private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final HttpServerContext server;
    private final Channel channel;
    private final InetSocketAddress remote;
    private final RequestParser parser;
    private final RequestRunner runner;
    private final ReceivedBytes input;
    private final ResponseSender sender;
    private final BodyMemory.Share memory;
    private final ReadStallDetector stallDetector;

    /** {@code null} if no timeout is configured. */
    private final @Nullable ConnectionDeadlines deadlines;
    /** Whether the client has closed its side. */
    private boolean inputClosed;
    /** Whether input is discarded because the connection is about to close. */
    private boolean finished;

    private boolean processing;
    /** Whether this connection has yielded to others and is scheduled to resume. */
    private boolean yielded;

    private boolean reading;
    private boolean hasResponded;

    HttpConnection(HttpServerContext server, LoopContext loop, Channel channel, InetSocketAddress remote) {
        this.server = server;
        this.channel = channel;
        this.remote = remote;
        this.parser = new RequestParser(server.settings().get().maxHeaderBytes());
        this.runner = new RequestRunner(server, loop, remote, this);
        this.input = new ReceivedBytes(channel.alloc());
        this.sender = new ResponseSender(server, loop, channel);
        this.memory = server.memory().share(remote);
        this.stallDetector = new ReadStallDetector(channel.eventLoop(), this::awaitsLargeRequest, this::timeOut);
        HttpTimeouts timeouts = server.settings().get().timeouts();
        this.deadlines = timeouts.equals(HttpTimeouts.NONE) ? null : new ConnectionDeadlines(channel, timeouts);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        updateDeadlines();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (finished) {
            bytes.release();
            return;
        }
        reading = true;
        stallDetector.received(bytes.readableBytes());
        input.add(bytes);
        process();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        reading = false;
        sender.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable()) {
            continueSending();
            process();
            sender.flush();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == Http2Gate.Event.DRAIN || event == Http2Gate.Event.CLOSE_IF_IDLE) {
            drain(event == Http2Gate.Event.CLOSE_IF_IDLE);
            return;
        }
        // Once the output is closed, TLS reports its buffered input as the end, although the client is still sending.
        boolean inputEnded =
                event instanceof ChannelInputShutdownEvent || (event instanceof SslCloseCompletionEvent && !finished);
        if (inputEnded && !inputClosed) {
            inputClosed = true;
            HttpRequest running = runner.running();
            boolean abandoned = sender.isStreaming() || (running != null && running.mayBlock());
            if (finished || abandoned) {
                channel.close();
                return;
            }
            // A local write always finishes, because its client may never have meant to read the response.
            if (running != null
                    && (running.head().method().equals("GET")
                            || running.parameters().has("dc"))) {
                server.halfClosed().add(channel);
            }
            process();
            sender.flush();
        }
    }

    /**
     * A new connection stays open at first, because clients repeat a request only if a reused connection closes.
     *
     * @param overdue whether new connections and streamed responses have had their time
     */
    private void drain(boolean overdue) {
        if (runner.isBusy()) {
            runner.endWait();
        } else if (overdue
                ? sender.isStreaming() || !sender.isBusy()
                : hasResponded && isIdle() && input.unread() == null) {
            channel.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        finished = true;
        input.release();
        sender.stop();
        runner.cancel();
        memory.hold(0);
    }

    /** Called after the channel has closed, or when the TLS handshake selects HTTP/2. */
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        enter(ConnectionDeadlines.Phase.CLOSED);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("connection failed: from={}", remote, cause);
        channel.close();
    }

    /** Parses and starts requests until one is in progress, the input runs out or the connection must yield. */
    private void process() {
        if (processing) {
            return;
        }
        processing = true;
        try {
            runParser();
            if (inputClosed && input.unread() == null) {
                runner.abortStreamedBody("unexpected EOF");
            }
            if (inputClosed && isIdle() && !yielded) {
                endInput();
            }
        } finally {
            processing = false;
        }
        if (finished) {
            input.release();
        }
        input.compact();
        if (!memory.hold(heldBytes()) && runner.running() == null && !finished) {
            rejectIncomplete(503, server.memory().rejection());
        }
        stallDetector.afterRead();
        updateDeadlines();
        boolean readyForRequest = isIdle() && !yielded;
        channel.config().setAutoRead(readyForRequest || input.count() <= MAX_PIPELINED_BYTES);
    }

    private void updateDeadlines() {
        if (deadlines == null || !channel.isOpen()) {
            return;
        }
        if (parser.isInBody()) {
            enter(ConnectionDeadlines.Phase.BODY);
        } else if (!isIdle()) {
            enter(ConnectionDeadlines.Phase.RESPONSE);
        } else {
            enter(input.unread() == null ? ConnectionDeadlines.Phase.IDLE : ConnectionDeadlines.Phase.HEADERS);
        }
    }

    private void enter(ConnectionDeadlines.Phase phase) {
        if (deadlines != null) {
            deadlines.enter(phase);
        }
    }

    private void runParser() {
        int steps = 0;
        ByteBuf bytes = input.unread();
        while (bytes != null && !yielded && (isIdle() || runner.acceptsStreamedBody()) && step(bytes)) {
            steps++;
            if (steps == STEPS_PER_TURN) {
                yielded = true;
                // Use schedule, because tasks passed to execute run before the loop polls its sockets again.
                channel.eventLoop().schedule(this::resume, 0, TimeUnit.NANOSECONDS);
            }
            bytes = input.unread();
        }
    }

    private void resume() {
        yielded = false;
        process();
        sender.flush();
    }

    /** Bytes that this connection keeps in memory for its requests. */
    private long heldBytes() {
        HttpRequest running = runner.running();
        return (long) input.count()
                + parser.heldBytes()
                + (running == null ? 0 : running.body().length)
                + (running != null || sender.isStreaming() ? runner.headSize() : 0);
    }

    @Override
    public boolean hold(long bytes) {
        return memory.hold(bytes);
    }

    @Override
    public @Nullable Response holdWaiting(long bytes) {
        return memory.holdWaiting(bytes)
                ? null
                : Response.text(503, server.memory().waitingRejection());
    }

    /** Whether a large request is partly received. */
    private boolean awaitsLargeRequest() {
        return memory.isLarge() && runner.running() == null && !sender.isStreaming() && !finished;
    }

    private void timeOut() {
        rejectIncomplete(408, ReadStallDetector.MESSAGE);
        sender.flush();
    }

    /** Rejects a partly received request and releases its memory. */
    private void rejectIncomplete(int status, String text) {
        Response response = Response.text(status, text);
        if (parser.isInBody()) {
            runner.fail(parser.head(), response);
        } else {
            reject(Rejection.of(response));
        }
        parser.releaseRequest();
        input.release();
        memory.hold(0);
    }

    private boolean isIdle() {
        return !finished && runner.running() == null && !sender.isBusy() && channel.isWritable();
    }

    @Override
    public void resumeBody() {
        channel.eventLoop().execute(() -> {
            process();
            sender.flush();
        });
    }

    /** Handles the end of input when no request is in progress. */
    private void endInput() {
        if (parser.isInBody()) {
            abort("unexpected EOF");
        } else if (input.unread() != null) {
            reject(Rejection.BAD_REQUEST);
        } else {
            finished = true;
            closeAfterSending();
        }
    }

    private boolean step(ByteBuf bytes) {
        switch (parser.advance(bytes)) {
            case MORE -> {
                return false;
            }
            case HEAD -> begin(parser.head());
            case COMPLETE -> {
                byte[] body = parser.body();
                parser.releaseRequest();
                runner.bodyEnded(body);
            }
            case TOO_LARGE -> {
                parser.releaseRequest();
                runner.bodyTooLarge(parser.received());
            }
            case REFUSED -> reject(parser.rejection());
            case BROKEN -> {
                if (!runner.abortStreamedBody(parser.problem())) {
                    abort(parser.problem());
                }
            }
        }
        return true;
    }

    private void begin(RequestHead head) {
        if (deadlines != null) {
            deadlines.headersReceived();
        }
        runner.begin(head);
        if (!parser.isInBody()) {
            parser.releaseRequest();
        }
    }

    /** A small body is discarded; a larger one closes the connection. */
    @Override
    public void respondEarly(RequestHead head, EncodedResponse response) {
        boolean dropped =
                !head.expectContinue() && head.contentLength() >= 0 && head.contentLength() <= MAX_DROPPED_BODY;
        boolean keepAlive = head.keepAlive() && (!head.hasBody() || dropped);
        if (head.hasBody() && keepAlive) {
            parser.dropBody(MAX_DROPPED_BODY);
        }
        send(head, response, keepAlive);
    }

    @Override
    public void respondWithFailure(RequestHead head, EncodedResponse response) {
        send(head, response, false);
    }

    @Override
    public void collectBody(RequestHead head, long limit) {
        sendContinue(head);
        parser.collectBody(limit);
    }

    @Override
    public boolean streamBody(RequestHead head, BodyInput body) {
        sendContinue(head);
        parser.streamBody(body::add);
        return true;
    }

    private void sendContinue(RequestHead head) {
        if (head.expectContinue()) {
            channel.writeAndFlush(Unpooled.wrappedBuffer(CONTINUE), channel.voidPromise());
        }
    }

    @Override
    public void respond(Exchange done, EncodedResponse response, boolean bodyRead) {
        RequestHead head = done.request().head();
        Streaming source = response.stream();
        if (source == null) {
            send(head, response, head.keepAlive() && bodyRead);
        } else if (head.method().equals("HEAD")) {
            send(head, response, head.keepAlive() && bodyRead);
            continueSending();
            done.ended();
        } else {
            boolean chunked = !head.http10();
            send(head, response, head.keepAlive() && bodyRead && chunked);
            sender.stream(done, source, chunked, this::wakeStream);
            continueSending();
        }
        process();
        if (!reading) {
            sender.flush();
        }
    }

    private void send(RequestHead head, EncodedResponse response, boolean reusable) {
        boolean keepAlive = reusable && !server.draining().get();
        hasResponded = true;
        enter(ConnectionDeadlines.Phase.RESPONSE);
        runner.completeAudit(response.status());
        sender.send(head, response, keepAlive);
        finished = !keepAlive;
        if (response.stream() == null) {
            continueSending();
        }
    }

    /** Called when the stream has queued chunks or has ended. */
    private void wakeStream() {
        if (sender.isBroken()) {
            channel.close();
            return;
        }
        continueSending();
        process();
        sender.flush();
    }

    private void continueSending() {
        if (sender.proceed() && finished) {
            closeAfterSending();
        }
    }

    private void reject(Rejection rejection) {
        RequestHead head = parser.rejectedHead();
        if (head != null) {
            runner.beginAudit(head);
            runner.completeAudit(rejection.status());
        }
        finished = true;
        channel.write(Unpooled.wrappedBuffer(rejection.bytes()), channel.voidPromise());
        closeAfterSending();
    }

    private void abort(String problem) {
        runner.fail(parser.head(), Response.text(500, problem));
    }

    private void closeAfterSending() {
        sender.close(!inputClosed && (parser.isWithinRequest() || input.unread() != null));
    }
}
