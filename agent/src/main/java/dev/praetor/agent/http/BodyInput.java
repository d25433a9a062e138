package dev.praetor.agent.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * A request body that is still arriving. The event loop adds chunks and stops reading the socket when too many are
 * buffered. One other thread reads them, blocking until more arrive. State is guarded by this object's lock.
 */
final class BodyInput extends InputStream {

    /** The socket is no longer read once this many bytes are buffered. */
    private static final int FULL = 1 << 20;

    private final Runnable resume;
    private final ArrayDeque<byte[]> pieces = new ArrayDeque<>();
    private int at;
    private int waiting;
    private boolean ended;
    private boolean paused;
    private @Nullable String problem;

    /**
     * @param resume called on the reading thread when there is room again after {@link #hasRoom} returned false
     */
    BodyInput(Runnable resume) {
        this.resume = resume;
    }

    /** Adds a chunk. Called on the event loop. */
    synchronized void add(byte[] piece) {
        if (problem == null) {
            pieces.add(piece);
            waiting += piece.length;
            notifyAll();
        }
    }

    /** Whether more chunks may be added. If not, {@code resume} is called later. */
    synchronized boolean hasRoom() {
        paused = waiting >= FULL;
        return !paused;
    }

    /** Marks the body as complete. */
    synchronized void end() {
        ended = true;
        notifyAll();
    }

    /** Makes all further reads fail, unless the body is already complete. */
    synchronized void fail(String reason) {
        if (!ended && problem == null) {
            problem = reason;
            pieces.clear();
            waiting = 0;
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
            awaitPiece();
            byte[] piece = pieces.peek();
            if (piece == null) {
                return -1;
            }
            count = Math.min(length, piece.length - at);
            System.arraycopy(piece, at, target, offset, count);
            at += count;
            waiting -= count;
            if (at == piece.length) {
                pieces.remove();
                at = 0;
            }
            resumes = paused && waiting <= FULL / 2;
            if (resumes) {
                paused = false;
            }
        }
        if (resumes) {
            resume.run();
        }
        return count;
    }

    private synchronized void awaitPiece() throws IOException {
        while (pieces.isEmpty() && !ended && problem == null) {
            try {
                wait();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", stopped);
            }
        }
        if (problem != null) {
            throw new IOException(problem);
        }
    }

    /** Discards the buffered chunks. */
    @Override
    public void close() {
        fail("closed");
    }
}
