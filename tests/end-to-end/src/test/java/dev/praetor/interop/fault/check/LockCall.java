package dev.praetor.interop.fault.check;

/** A request on a lock, which is a key that a session can hold. Each session is used for only one lock. */
public sealed interface LockCall {

    String lock();

    /** Acquires the lock for a session. */
    record Acquire(String lock, String session) implements LockCall {}

    /** Releases the lock. */
    record Release(String lock, String session) implements LockCall {}

    /** Destroys a session, which releases its lock. */
    record Destroy(String lock, String session) implements LockCall {}

    /** Reads the lock's holder. */
    record ReadHolder(String lock) implements LockCall {}
}
