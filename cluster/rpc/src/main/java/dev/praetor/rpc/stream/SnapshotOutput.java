package dev.praetor.rpc.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.go.SocketErrors;
import dev.praetor.rpc.SnapshotExchange;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Buffers and sends outbound data, blocking while too much is in flight. One thread writes and the event loop reports
 * completions.
 */
@SuppressWarnings("FutureReturnValueIgnored") // every write has a listener
final class SnapshotOutput extends OutputStream {

    private static final int BUFFER_SIZE = 32 * 1024;

    private final Channel channel;
    private final long timeoutMillis;
    private final Runnable beforeClose;
    private final Runnable halfClose;
    private final Consumer<String> broken;

    @GuardedBy("this")
    private final byte[] buffer = new byte[BUFFER_SIZE];

    @GuardedBy("this")
    private int size;

    @GuardedBy("this")
    private long inFlight;

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private @Nullable String failure;

    /**
     * Creates the output stream.
     *
     * @param beforeClose runs before the last write
     * @param halfClose closes this direction after the pending writes; called once
     * @param broken receives the reason when a write fails
     */
    SnapshotOutput(
            Channel channel, long timeoutMillis, Runnable beforeClose, Runnable halfClose, Consumer<String> broken) {
        this.channel = channel;
        this.timeoutMillis = timeoutMillis;
        this.beforeClose = beforeClose;
        this.halfClose = halfClose;
        this.broken = broken;
    }

    @Override
    public synchronized void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] source, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, source.length);
        if (closed) {
            throw new IOException("closed");
        }
        int from = offset;
        int remaining = length;
        while (remaining > 0) {
            int count = Math.min(remaining, BUFFER_SIZE - size);
            System.arraycopy(source, from, buffer, size, count);
            size += count;
            from += count;
            remaining -= count;
            if (size == BUFFER_SIZE) {
                flush();
            }
        }
    }

    @Override
    public synchronized void flush() throws IOException {
        if (failure != null) {
            throw new IOException(failure);
        }
        if (size == 0) {
            return;
        }
        await();
        int count = size;
        ByteBuf chunk = channel.alloc().buffer(count);
        chunk.writeBytes(buffer, 0, count);
        size = 0;
        inFlight += count;
        channel.writeAndFlush(chunk).addListener(done -> sent(count, done.cause()));
    }

    private void sent(int count, @Nullable Throwable cause) {
        if (cause != null) {
            String reason = SocketErrors.reason(cause);
            broken.accept(reason);
            fail(reason);
        }
        synchronized (this) {
            inFlight -= count;
            notifyAll();
        }
    }

    /** Waits until the data in flight is below the limit. */
    @GuardedBy("this")
    private void await() throws IOException {
        long deadline = System.nanoTime() + timeoutMillis * 1_000_000;
        while (inFlight >= SnapshotExchange.BUFFER && failure == null) {
            long remaining = (deadline - System.nanoTime()) / 1_000_000;
            if (remaining <= 0) {
                throw new IOException("i/o timeout");
            }
            try {
                wait(remaining);
            } catch (InterruptedException cause) {
                Thread.currentThread().interrupt();
                InterruptedIOException stopped = new InterruptedIOException("interrupted");
                stopped.initCause(cause);
                throw stopped;
            }
        }
        if (failure != null) {
            throw new IOException(failure);
        }
    }

    synchronized void fail(String reason) {
        if (failure == null) {
            failure = reason;
        }
        notifyAll();
    }

    synchronized boolean isClosed() {
        return closed;
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        beforeClose.run();
        flush();
        closed = true;
        halfClose.run();
    }
}
