package dev.praetor.server.endpoint;

import dev.praetor.base.Bytes;
import java.time.Duration;

/** Tracks the lock delays that start when a lock holder's session is invalidated (semantics.md 2.9). Thread-safe. */
@FunctionalInterface
public interface LockDelays {

    /** Returns the key's remaining lock delay, or zero if it can be locked. */
    Duration remaining(Bytes key);
}
