package dev.praetor.rpc.yamux;

import io.netty.buffer.ByteBuf;

/**
 * Receives the events of a stream on the session's thread. A callback may write to, close or reset the stream. No
 * callbacks follow a close or reset.
 */
public interface StreamHandler {

    /**
     * Receives a range of a buffer that is valid only during the call, unless it is retained. The handler must report bytes with
     * {@link Stream#consumed} once it has used them; the peer sends at most 256 KiB without that.
     */
    void data(ByteBuf bytes, int from, int to);

    /** Called when the peer has sent FIN. */
    void finished();

    /** Called when all queued data has been written to the connection. */
    default void drained() {}

    /** Called when the stream is reset or the session ends. */
    void broken(String reason);
}
