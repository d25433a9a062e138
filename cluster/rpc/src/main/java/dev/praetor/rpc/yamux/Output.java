package dev.praetor.rpc.yamux;

/** Writes a session's frames to the connection in order. Called only on the session's thread. */
public interface Output {

    /**
     * Writes a frame header. For a data frame, exactly {@code length} bytes follow in one or more calls to
     * {@link #payload}.
     */
    void header(int type, int flags, int stream, int length);

    /** Writes part of a data frame's payload, copying or sending it before returning. */
    void payload(byte[] bytes, int from, int to);

    /**
     * Returns whether the connection accepts data frames. When it does again, its owner calls {@link Session#writable}.
     * Control frames are sent regardless.
     */
    boolean writable();
}
