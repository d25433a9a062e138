package dev.praetor.interop.fault.check;

/** A server's response to a {@link LockCall}. */
public sealed interface LockAnswer {

    /** Whether the lock was acquired or released. */
    record Changed(boolean done) implements LockAnswer {}

    /** The session was destroyed. */
    record Destroyed() implements LockAnswer {}

    /** The session no longer existed. */
    record NoSuchSession() implements LockAnswer {}

    /**
     * The session that holds the lock (empty if none) and the LockIndex, which counts acquisitions and is 0 if the key
     * was never created.
     */
    record Holder(String session, long lockIndex) implements LockAnswer {}
}
