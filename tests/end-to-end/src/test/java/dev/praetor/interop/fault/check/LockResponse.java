package dev.praetor.interop.fault.check;

/** A server's response to a {@link LockCall}. */
public sealed interface LockResponse {

    /** Whether the lock was acquired or released. */
    record Changed(boolean done) implements LockResponse {}

    /** The session was destroyed. */
    record Destroyed() implements LockResponse {}

    /** The session no longer existed. */
    record NoSuchSession() implements LockResponse {}

    /**
     * The session that holds the lock (empty if none) and the LockIndex, which counts acquisitions and is 0 if the key
     * was never created.
     */
    record Holder(String session, long lockIndex) implements LockResponse {}
}
