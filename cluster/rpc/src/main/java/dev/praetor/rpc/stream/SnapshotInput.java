package dev.praetor.rpc.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.rpc.SnapshotExchange;
import dev.praetor.rpc.call.UndecodableException;
import dev.praetor.rpc.call.ValueScanner;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Buffers inbound data, pausing reads from the connection while the buffer is full. The event loop writes and one
 * thread reads.
 */
final class SnapshotInput extends InputStream {

    private final Channel channel;
    private final long timeoutMillis;
    private final Runnable resume;

    @GuardedBy("this")
    private final Deque<byte[]> chunks = new ArrayDeque<>();

    @GuardedBy("this")
    private int at;

    @GuardedBy("this")
    private int buffered;

    @GuardedBy("this")
    private boolean finished;

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private @Nullable String broken;

    @GuardedBy("this")
    private @Nullable String failure;

    /**
     * @param resume resumes reading from the connection; called from any thread
     */
    SnapshotInput(Channel channel, long timeoutMillis, Runnable resume) {
        this.channel = channel;
        this.resume = resume;
        this.timeoutMillis = timeoutMillis;
    }

    synchronized void put(ByteBuf bytes) {
        if (closed || finished || !bytes.isReadable()) {
            return;
        }
        byte[] chunk = new byte[bytes.readableBytes()];
        bytes.readBytes(chunk);
        chunks.add(chunk);
        buffered += chunk.length;
        if (buffered >= SnapshotExchange.BUFFER) {
            channel.config().setAutoRead(false);
        }
        notifyAll();
    }

    /**
     * Marks the end of input. If the connection already broke, this is a failure, because the OS reports the error only
     * once.
     */
    synchronized void finish() {
        if (failure == null && broken == null) {
            finished = true;
        } else if (failure == null) {
            failure = broken;
        }
        notifyAll();
    }

    /**
     * Records a write failure, so that the end of input is treated as an error. Data that the peer sent earlier may
     * still arrive.
     */
    synchronized void markBroken(String reason) {
        broken = reason;
    }

    /** Fails the stream once the buffered data has been read. */
    synchronized void fail(String reason) {
        if (!finished && failure == null) {
            failure = reason;
        }
        notifyAll();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        int count = read(one, 0, 1);
        return count < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public synchronized int read(byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length == 0) {
            return 0;
        }
        if (!await()) {
            return -1;
        }
        byte[] first = chunks.getFirst();
        int count = Math.min(length, first.length - at);
        System.arraycopy(first, at, target, offset, count);
        advance(count);
        return count;
    }

    @Override
    public synchronized int available() {
        return buffered;
    }

    /** Reads one msgpack value. */
    synchronized byte[] readValue(int limit) throws IOException {
        ValueScanner scanner = new ValueScanner();
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        while (true) {
            if (!await()) {
                throw new IOException(value.size() == 0 ? "EOF" : "unexpected EOF");
            }
            byte[] first = chunks.getFirst();
            int from = at;
            int end = scan(scanner, first, from);
            int to = end < 0 ? first.length : end;
            value.write(first, from, to - from);
            advance(to - from);
            if (value.size() + (end < 0 ? scanner.minRemainingBytes() : 0) > limit) {
                throw new IOException("message exceeds the limit of " + limit + " bytes");
            }
            if (end >= 0) {
                return value.toByteArray();
            }
        }
    }

    private static int scan(ValueScanner scanner, byte[] chunk, int from) throws IOException {
        try {
            return scanner.scan(Unpooled.wrappedBuffer(chunk), from, chunk.length);
        } catch (UndecodableException cause) {
            throw new IOException(cause.getMessage(), cause);
        }
    }

    /** Waits for a chunk. Returns false at the end of input. */
    @GuardedBy("this")
    private boolean await() throws IOException {
        long deadline = System.nanoTime() + timeoutMillis * 1_000_000;
        while (chunks.isEmpty()) {
            if (failure != null) {
                throw new IOException(failure);
            }
            if (finished) {
                return false;
            }
            long remainingMillis = (deadline - System.nanoTime()) / 1_000_000;
            if (remainingMillis <= 0) {
                throw new IOException("i/o timeout");
            }
            try {
                wait(remainingMillis);
            } catch (InterruptedException cause) {
                Thread.currentThread().interrupt();
                InterruptedIOException stopped = new InterruptedIOException("interrupted");
                stopped.initCause(cause);
                throw stopped;
            }
        }
        return true;
    }

    @GuardedBy("this")
    private void advance(int count) {
        at += count;
        buffered -= count;
        if (at == chunks.getFirst().length) {
            chunks.removeFirst();
            at = 0;
        }
        if (buffered < SnapshotExchange.BUFFER / 2) {
            resumeReading();
        }
    }

    @GuardedBy("this")
    private void resumeReading() {
        if (!finished && failure == null && !channel.config().isAutoRead()) {
            resume.run();
        }
    }

    /** Releases the buffered data when the exchange is closed. */
    synchronized void discard() {
        resumeReading();
        closed = true;
        failure = "closed";
        finished = false;
        chunks.clear();
        at = 0;
        buffered = 0;
        notifyAll();
    }
}
