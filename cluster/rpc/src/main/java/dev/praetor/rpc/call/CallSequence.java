package dev.praetor.rpc.call;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.request.RequestHeader;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.RejectedCallException;
import dev.praetor.rpc.RpcObserver;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the calls on one stream strictly in sequence (wire-rpc.md section 3): a call starts only after the previous
 * response has been sent. Data that arrives meanwhile is buffered without a window update, so it stays within the
 * stream's window.
 *
 * <p>An error returned by a method leaves the stream usable. A call rejected before it reaches its method (unknown,
 * ill-formed or undecodable) closes the stream, as observed with Consul 1.21.4. An unreadable header closes it without
 * a response.
 *
 * <p>Confined to the connection's event loop; replies may complete on any thread.
 */
final class CallSequence {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.rpc");

    /** The error returned when buffered messages use too much memory. Consul agents retry on this message. */
    private static final String OVERLOADED = "rate limit exceeded, try again later or against a different server";

    /** Replaces {@link #OVERLOADED} once a write has run, because a retry would apply it twice. */
    private static final String RESPONSE_DROPPED =
            "the request may have been applied: the server has no memory for its response";

    /** Characters of an error message, which may quote the request. */
    private static final int MAX_ERROR = 128 * 1024;

    private final CallHandler handler;
    private final CallOrigin origin;
    private final CallSink sink;
    private final EventExecutor loop;
    private final RpcObserver observer;
    private final HeapPool budget;
    private final MessageReader reader;
    private @Nullable ByteBuf buffered;
    private @Nullable Reply<byte[]> executing;
    private boolean processing;
    private boolean closed;
    /** Numbers the calls, to distinguish a late reply from the current one. */
    private int number;

    CallSequence(
            CallHandler handler,
            CallOrigin origin,
            CallSink sink,
            EventExecutor loop,
            RpcObserver observer,
            CallLimits limits) {
        this.handler = handler;
        this.origin = origin;
        this.sink = sink;
        this.loop = loop;
        this.observer = observer;
        this.budget = limits.incoming();
        this.reader = new MessageReader(limits.maxRequestBytes(), budget);
    }

    /** Handles inbound bytes. */
    void data(ByteBuf bytes, int from, int to) {
        if (closed) {
            return;
        }
        if (buffered != null || processing || isBusy()) {
            buffer(bytes, from, to);
            return;
        }
        process(bytes, from, to);
    }

    /** Returns the number of bytes buffered behind the current call. */
    int bufferedBytes() {
        ByteBuf waiting = buffered;
        return waiting == null ? 0 : waiting.readableBytes();
    }

    /** Returns whether a request is partially received. */
    boolean hasPartialRequest() {
        return reader.hasPartialMessage();
    }

    private boolean isBusy() {
        return executing != null || !sink.isDrained();
    }

    private void buffer(ByteBuf bytes, int from, int to) {
        int size = to - from;
        if (!budget.tryReserve(size, (long) bufferedBytes() + size)) {
            abort(MessageReader.exhausted(budget));
            return;
        }
        ByteBuf waiting = buffered;
        if (waiting == null) {
            waiting = Unpooled.buffer(size);
            buffered = waiting;
        }
        waiting.writeBytes(bytes, from, size);
    }

    /** Called when all written data has been sent. */
    void drained() {
        resume();
    }

    private void resume() {
        ByteBuf waiting = buffered;
        if (closed || processing || waiting == null || isBusy()) {
            return;
        }
        int from = waiting.readerIndex();
        int used = read(waiting, from, waiting.writerIndex());
        if (closed) {
            return;
        }
        budget.release(used - from);
        waiting.readerIndex(used);
        if (!waiting.isReadable()) {
            buffered = null;
        }
        sink.consumed(used - from);
    }

    private void process(ByteBuf bytes, int from, int to) {
        int used = read(bytes, from, to);
        if (closed) {
            return;
        }
        if (used < to) {
            buffer(bytes, used, to);
        }
        sink.consumed(used - from);
    }

    /** Reads and executes calls until one does not complete immediately. Returns the index of the first unused byte. */
    private int read(ByteBuf bytes, int from, int to) {
        processing = true;
        int at = from;
        try {
            while (at < to && !closed && !isBusy()) {
                at = reader.read(bytes, at, to);
                if (reader.isComplete()) {
                    begin();
                }
            }
        } catch (UndecodableException cause) {
            if (cause.isOverLimit()) {
                reportLimit((cause.isTemporary() ? OVERLOADED + ": " : "") + cause.getMessage());
            }
            abort("rpc: server cannot decode request: " + cause.getMessage());
        } finally {
            processing = false;
        }
        return at;
    }

    /** Tells the caller which limit its request exceeded, if the header of the request is readable. */
    private void reportLimit(String message) {
        byte[] head = reader.bufferedHeader();
        try {
            if (head != null) {
                sendError(Headers.request(head), message);
            }
        } catch (MsgpackException unreadable) {
            // The stream ends without a response, as for any other unreadable header.
        }
    }

    private void begin() {
        byte[] head = reader.header();
        byte[] body = reader.body();
        reader.next();
        RequestHeader header;
        try {
            header = Headers.request(head);
        } catch (MsgpackException cause) {
            abort("rpc: server cannot decode request: " + cause.getMessage());
            return;
        }
        observer.called();
        if (header.serviceMethod().indexOf('.') < 0) {
            reject(header, "rpc: service/method request ill-formed: " + header.serviceMethod());
            return;
        }
        execute(header, body);
    }

    private void execute(RequestHeader header, byte[] body) {
        int callNumber = ++number;
        Reply<byte[]> reply;
        try {
            reply = handler.call(header.serviceMethod(), body, origin.forClient(header.client(), header.node()));
        } catch (RuntimeException cause) {
            reply = Reply.failed(cause);
        }
        executing = reply;
        reply.whenDone(outcome -> {
            if (loop.inEventLoop()) {
                respond(callNumber, header, outcome);
            } else {
                respondLater(callNumber, header, outcome);
            }
        });
    }

    /** Never throws, because it runs on the thread that completed the reply. */
    private void respondLater(int call, RequestHeader header, Outcome<byte[]> outcome) {
        try {
            loop.execute(() -> respond(call, header, outcome));
        } catch (RejectedExecutionException shutDown) {
            // The event loop has shut down, so the connection is closed.
        }
    }

    private void respond(int call, RequestHeader header, Outcome<byte[]> outcome) {
        if (closed || call != number || executing == null) {
            return;
        }
        executing = null;
        switch (outcome) {
            case Outcome.Success<byte[]>(byte[] body) -> succeed(header, body);
            case Outcome.Failure<byte[]>(Throwable cause) -> fail(header, cause);
        }
        resume();
    }

    private void succeed(RequestHeader header, byte[] body) {
        if (!sink.write(Headers.response(header.serviceMethod(), header.seq(), ""), body)) {
            sendError(header, handler.isRepeatable(header.serviceMethod()) ? OVERLOADED : RESPONSE_DROPPED);
        }
    }

    private void fail(RequestHeader header, Throwable cause) {
        String message = Excerpt.of(cause.getMessage() == null ? cause.toString() : cause.getMessage(), MAX_ERROR);
        if (cause instanceof RejectedCallException || cause instanceof MsgpackException) {
            reject(header, message);
            return;
        }
        sendError(header, message);
    }

    private void sendError(RequestHeader header, String message) {
        if (!sink.write(Headers.response(header.serviceMethod(), header.seq(), message), Headers.emptyMap())) {
            abort(OVERLOADED);
        }
    }

    private void reject(RequestHeader header, String message) {
        sendError(header, message);
        abort(message);
    }

    private void abort(String message) {
        observer.undecodable();
        LOG.atError()
                .addKeyValue("conn", origin.from())
                .addKeyValue("error", message)
                .log("RPC error");
        close();
        sink.end();
    }

    /** Cancels the call in flight and releases the buffered data. Idempotent. */
    void close() {
        if (closed) {
            return;
        }
        closed = true;
        reader.release();
        ByteBuf waiting = buffered;
        buffered = null;
        if (waiting != null) {
            budget.release(waiting.readableBytes());
        }
        Reply<byte[]> reply = executing;
        executing = null;
        if (reply != null) {
            reply.cancel();
        }
    }
}
