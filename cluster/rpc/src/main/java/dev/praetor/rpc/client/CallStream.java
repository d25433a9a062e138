package dev.praetor.rpc.client;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.Outcome;
import dev.praetor.model.request.ResponseHeader;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.call.Headers;
import dev.praetor.rpc.call.MessageReader;
import dev.praetor.rpc.call.UndecodableException;
import dev.praetor.rpc.yamux.Stream;
import dev.praetor.rpc.yamux.StreamHandler;
import dev.praetor.rpc.yamux.YamuxSettings;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A stream that carries one call at a time. A response that may need a window update gets it from {@link LargeResponses}.
 * Confined to the connection's event loop.
 */
final class CallStream implements StreamHandler {

    private static final long KEEPALIVE_MILLIS =
            YamuxSettings.DEFAULT.stallTimeout().toMillis() / 3;

    /** With the usual window, responses that arrive one after another would get only 256 KiB per round trip together. */
    private static final int EXTRA_WINDOW = 3 * Stream.WINDOW;

    private final PooledConnection connection;
    private final Peer peer;
    private final LargeResponses large;
    private final MessageReader reader;
    private @Nullable Stream stream;
    private @Nullable PendingCall call;
    private long sequence;

    /** The bytes of the current response that have not been reported as consumed. */
    private int withheld;

    /** Set once the current response has turned out to be large. */
    private LargeResponses.@Nullable Place place;

    /** Set once the current response has had to wait. */
    private @Nullable Future<?> keepAlive;

    /** Whether the stream has the extra window. It is then not reused, because its next response could not be held back. */
    private boolean widened;

    CallStream(PooledConnection connection, Peer peer) {
        this.connection = connection;
        this.peer = peer;
        this.large = peer.settings().large();
        this.reader = new MessageReader(
                peer.settings().maxReplyBytes(), peer.settings().replies());
    }

    void attach(Stream opened) {
        stream = opened;
    }

    private Stream stream() {
        Stream current = stream;
        if (current == null) {
            throw new IllegalStateException("not attached");
        }
        return current;
    }

    PooledConnection connection() {
        return connection;
    }

    @Nullable
    PendingCall call() {
        return call;
    }

    /** Sends a call. No other call may be in flight. */
    void start(PendingCall next, long number) {
        call = next;
        next.stream = this;
        sequence = number;
        stream().markUntransmitted();
        stream().write(Headers.request(next.method, number, next.client), next.body);
    }

    /** Returns whether any part of the current call has been written to the connection. */
    boolean transmitted() {
        return stream().transmitted();
    }

    /** Returns whether the current response has had to wait for memory. */
    boolean hasWaited() {
        return keepAlive != null;
    }

    @Override
    public void data(ByteBuf bytes, int from, int to) {
        withheld += to - from;
        try {
            int used = reader.read(bytes, from, to);
            if (reader.isComplete()) {
                finish(used == to);
            } else {
                requestMore();
            }
        } catch (UndecodableException cause) {
            unreadable(cause);
        } catch (MsgpackException cause) {
            abort(String.valueOf(cause.getMessage()), cause);
        }
    }

    private void unreadable(UndecodableException error) {
        if (error.getCause() instanceof MemoryLimitException heapFull) {
            reject(heapFull);
        } else if (error.isTemporary()) {
            reject(large.exhausted(LargeResponses.TOO_MANY));
        } else if (error.isOverLimit()) {
            reject(MemoryLimitException.tooLarge(
                    "RPC response too large: " + error.getMessage() + ". Request less data; " + HeapShare.REMEDY));
        } else {
            abort(String.valueOf(error.getMessage()), error);
        }
    }

    private void requestMore() {
        stream().awaitInput(reader.hasPartialMessage());
        if (place == null && call != null && withheld >= Stream.WINDOW / 2) {
            place = large.join(call.server, () -> peer.run(this::continueOrWait));
        }
        continueOrWait();
    }

    private void continueOrWait() {
        if (place == null) {
            return;
        }
        try {
            boolean continues = large.mayContinue(place);
            stream().awaitInput(continues);
            if (continues) {
                if (!widened && hasWaited() && large.isOldest(place)) {
                    widened = true;
                    stream().widen(EXTRA_WINDOW);
                }
                openWindow();
            } else if (keepAlive == null) {
                keepAlive = peer.loop()
                        .scheduleWithFixedDelay(
                                stream()::keepAlive, KEEPALIVE_MILLIS, KEEPALIVE_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (MemoryLimitException full) {
            reject(full);
        }
    }

    private void openWindow() {
        stream().consumed(withheld);
        withheld = 0;
    }

    private void finish(boolean last) {
        ResponseHeader header = Headers.response(reader.header());
        byte[] body = reader.body();
        reader.next();
        PendingCall done = call;
        if (done == null || header.seq() != sequence || !last) {
            abort("received a response that matches no call", null);
            return;
        }
        call = null;
        openWindow();
        if (header.error().isEmpty()) {
            succeed(done, body);
            return;
        }
        endResponse();
        // Consul closes a stream after any error, because it cannot tell which errors leave the stream usable.
        stream().close();
        connection.finished(done, this, false);
        done.complete(new Outcome.Failure<>(new RemoteException(header.error())));
    }

    private void succeed(PendingCall done, byte[] body) {
        // Flow control cannot slow down responses that fit into one window, so they must not queue for a thread.
        LargeResponses.Place kept = body.length > Stream.WINDOW ? place : null;
        if (kept != null) {
            place = null;
            large.deliver(kept, body.length, () -> done.complete(new Outcome.Success<>(body)));
        }
        endResponse();
        if (widened) {
            stream().close();
        }
        connection.finished(done, this, !widened);
        if (kept == null) {
            done.complete(new Outcome.Success<>(body));
        }
    }

    /** Releases whatever the current response holds. */
    private void endResponse() {
        reader.release();
        stream().awaitInput(false);
        if (keepAlive != null) {
            keepAlive.cancel(false);
            keepAlive = null;
        }
        LargeResponses.Place left = place;
        place = null;
        if (left != null) {
            large.leave(left);
        }
    }

    /** Fails the call for lack of memory, which is no fault of the server. */
    private void reject(MemoryLimitException cause) {
        stream().reset();
        PendingCall rejected = detach();
        if (rejected != null) {
            rejected.complete(new Outcome.Failure<>(cause));
        }
    }

    private void abort(String message, @Nullable Throwable cause) {
        stream().reset();
        lost(message, cause);
    }

    /** Abandons the call. Closing the stream is the only way for a Consul client to tell the server. */
    void abandon() {
        call = null;
        if (place == null) {
            stream().close();
        } else {
            // After a close, the server would still send the rest of the response.
            stream().reset();
        }
        endResponse();
    }

    /** Closes an idle stream. */
    void close() {
        stream().close();
    }

    @Override
    public void finished() {
        stream().close();
        lost("EOF", null);
    }

    @Override
    public void broken(String reason) {
        lost(reason, null);
    }

    private void lost(String message, @Nullable Throwable cause) {
        PendingCall lost = detach();
        if (lost != null) {
            lost.fail(message, cause);
        }
    }

    private @Nullable PendingCall detach() {
        endResponse();
        PendingCall lost = call;
        call = null;
        connection.lost(this, lost);
        return lost;
    }
}
