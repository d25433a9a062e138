package dev.praetor.rpc;

import java.io.Closeable;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * Either end of a snapshot connection (first byte 5): messages, followed by raw bytes until the sender half-closes
 * (wire-rpc.md section 8). The streams block, so use them on virtual threads, with at most one reader and one writer.
 * At most {@link #BUFFER} bytes are buffered in each direction, so a slow reader applies backpressure. After
 * {@link #close} or a connection failure, the streams throw {@link java.io.IOException}.
 */
public interface SnapshotExchange extends Closeable {

    /** The number of bytes buffered in each direction before backpressure applies. */
    int BUFFER = 256 * 1024;

    /** Returns the peer. */
    CallOrigin origin();

    /**
     * Returns the data from the peer. {@code read} returns -1 after a half-close (close_notify over TLS). A broken
     * connection throws instead, so that a truncated snapshot is never mistaken for a complete one. Reads time out
     * after the implementation's idle timeout.
     */
    InputStream input();

    /**
     * Returns the stream to the peer. If a write fails, the peer may have responded early, so check {@link #input} for
     * the response. {@code flush} sends the buffered data. {@code close} flushes and half-closes, leaving the other
     * direction open.
     */
    OutputStream output();

    /**
     * Reads the next msgpack value from {@link #input}: the request on the server, or the response on the client. The
     * data after it remains in the stream.
     *
     * @param limit the maximum size in bytes
     * @throws java.io.IOException if the connection ends early, or the value is too large or malformed
     */
    byte[] readValue(int limit) throws java.io.IOException;

    /**
     * Closes the connection immediately or, if {@link #output} was closed, once the remaining data is sent. Thread-safe
     * and idempotent.
     */
    @Override
    void close();
}
