package dev.praetor.rpc.yamux;

/** Receives session events. Called synchronously from the session's methods. */
public interface SessionListener {

    /** Called when the peer opens a stream. Returns the stream's handler. */
    StreamHandler accepted(Stream stream);

    /** Called when the peer stops accepting new streams. Existing streams continue. */
    default void goingAway() {}

    /**
     * Called when a locally opened stream is acknowledged or ends, which may make {@link Session#mayOpen} true again.
     */
    default void backlogSlotFreed() {}

    /**
     * Called once when the session and all its streams have ended. The connection must be closed after the pending
     * output is sent.
     */
    void ended(String reason);
}
