package dev.praetor.base.time;

/** Timers that their owner must close. */
public interface OwnedTimers extends Timers, AutoCloseable {

    /** Waits for any running task. Pending and later tasks never run. Must not be called from a task. Idempotent. */
    @Override
    void close();
}
