package dev.praetor.base.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Writes lines to a stream on a dedicated thread. Callers only copy into a buffer, and under load many lines share one
 * write. When the buffer is full, lines are dropped and their count is logged later, because a full pipe must not block
 * an event loop.
 *
 * <p>Thread-safe. The stream is confined to the writer thread.
 */
public final class StreamSink implements LogSink, AutoCloseable {

    private static final int MAX_BUFFER_BYTES = 4 * 1024 * 1024;
    private static final long PAUSE_NANOS = 2_000_000;

    private final OutputStream out;
    private final Thread writer;

    @GuardedBy("this")
    private byte[] pending = new byte[16 * 1024];

    @GuardedBy("this")
    private byte[] spare = new byte[16 * 1024];

    @GuardedBy("this")
    private int length;

    @GuardedBy("this")
    private long accepted;

    @GuardedBy("this")
    private long written;

    @GuardedBy("this")
    private long dropped;

    private volatile int flushWaiters;

    @GuardedBy("this")
    private boolean closed;

    public StreamSink(OutputStream out, String threadName) {
        this.out = out;
        this.writer = Thread.ofPlatform().name(threadName).daemon().unstarted(this::run);
        writer.start();
    }

    @Override
    public synchronized void write(byte[] line) {
        if (closed || length + line.length > MAX_BUFFER_BYTES) {
            dropped++;
            return;
        }
        if (length + line.length > pending.length) {
            byte[] larger = new byte[Math.max(pending.length * 2, length + line.length)];
            System.arraycopy(pending, 0, larger, 0, length);
            pending = larger;
        }
        System.arraycopy(line, 0, pending, length, line.length);
        boolean wasEmpty = length == 0;
        length += line.length;
        accepted++;
        if (wasEmpty) {
            notifyAll();
        }
    }

    /** Waits up to one second for all earlier lines to be written. */
    @Override
    public synchronized void flush() {
        long target = accepted;
        long deadline = System.nanoTime() + 1_000_000_000L;
        flushWaiters++;
        LockSupport.unpark(writer);
        try {
            while (written < target && writer.isAlive()) {
                long left = (deadline - System.nanoTime()) / 1_000_000;
                if (left <= 0) {
                    return;
                }
                wait(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            flushWaiters--;
        }
    }

    /** Writes pending lines and accepts no more. */
    @Override
    public void close() {
        flush();
        synchronized (this) {
            closed = true;
            notifyAll();
        }
    }

    private void run() {
        Batch batch = next();
        while (batch != null) {
            try {
                out.write(batch.bytes(), 0, batch.length());
                out.flush();
            } catch (IOException e) {
                // The reader is gone. The agent keeps running, as it would if its output had been closed at startup.
            }
            done(batch);
            if (flushWaiters == 0) {
                // Lines that come in a burst share the next write.
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            batch = next();
        }
    }

    /** Bytes to write. {@code upTo} is the number of accepted lines once they are written. */
    private record Batch(byte[] bytes, int length, long upTo) {}

    private synchronized @Nullable Batch next() {
        try {
            while (length == 0) {
                if (closed) {
                    return null;
                }
                wait();
            }
        } catch (InterruptedException e) {
            return null;
        }
        if (dropped > 0) {
            byte[] note = ("(" + dropped + " log lines dropped: the log reader is too slow)\n")
                    .getBytes(StandardCharsets.US_ASCII);
            dropped = 0;
            byte[] larger = new byte[length + note.length];
            System.arraycopy(pending, 0, larger, 0, length);
            System.arraycopy(note, 0, larger, length, note.length);
            pending = larger;
            length = larger.length;
        }
        Batch batch = new Batch(pending, length, accepted);
        pending = spare;
        length = 0;
        return batch;
    }

    private synchronized void done(Batch batch) {
        spare = batch.bytes().length > 256 * 1024 ? new byte[16 * 1024] : batch.bytes();
        written = batch.upTo();
        notifyAll();
    }
}
