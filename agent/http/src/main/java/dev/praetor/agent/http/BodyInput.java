package dev.praetor.agent.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * A request body that is still arriving. The event loop adds chunks and stops reading the socket when too many are
 * buffered. One other thread reads them, blocking until more arrive.
 */
final class BodyInput extends InputStream {

    /** The socket is no longer read once this many bytes are buffered. */
    private static final int MAX_BUFFERED_BYTES = 1 << 20;

    private final Runnable resume;

    @GuardedBy("this")
    private final ArrayDeque<byte[]> chunks = new ArrayDeque<>();

    @GuardedBy("this")
    private int position;

    @GuardedBy("this")
    private int bufferedBytes;

    @GuardedBy("this")
    private boolean ended;

    @GuardedBy("this")
    private boolean paused;

    @GuardedBy("this")
    private @Nullable String failure;

    /**
     * @param resume called on the reading thread when there is room again after {@link #hasRoom} returned false
     */
    BodyInput(Runnable resume) {
        this.resume = resume;
    }

    /** Adds a chunk. Called on the event loop. */
    synchronized void add(byte[] chunk) {
        if (failure == null) {
            chunks.add(chunk);
            bufferedBytes += chunk.length;
            notifyAll();
        }
    }

    /** Whether more chunks may be added. If not, {@code resume} is called later. */
    synchronized boolean hasRoom() {
        paused = bufferedBytes >= MAX_BUFFERED_BYTES;
        return !paused;
    }

    /** Marks the body as complete. */
    synchronized void end() {
        ended = true;
        notifyAll();
    }

    /** Makes all further reads fail, unless the body is already complete. */
    synchronized void fail(String reason) {
        if (!ended && failure == null) {
            failure = reason;
            chunks.clear();
            bufferedBytes = 0;
            notifyAll();
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int count;
        boolean resumes;
        synchronized (this) {
            awaitChunk();
            byte[] chunk = chunks.peek();
            if (chunk == null) {
                return -1;
            }
            count = Math.min(length, chunk.length - position);
            System.arraycopy(chunk, position, target, offset, count);
            position += count;
            bufferedBytes -= count;
            if (position == chunk.length) {
                chunks.remove();
                position = 0;
            }
            resumes = paused && bufferedBytes <= MAX_BUFFERED_BYTES / 2;
            if (resumes) {
                paused = false;
            }
        }
        if (resumes) {
            resume.run();
        }
        return count;
    }

    private synchronized void awaitChunk() throws IOException {
        while (chunks.isEmpty() && !ended && failure == null) {
            try {
                wait();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", stopped);
            }
        }
        if (failure != null) {
            throw new IOException(failure);
        }
    }

    /** Discards the buffered chunks. */
    @Override
    public void close() {
        fail("closed");
    }
}
