package dev.praetor.server.endpoint;

import dev.praetor.base.Bytes;
import dev.praetor.state.command.Command;
import dev.praetor.state.precondition.Precondition;
import java.time.Duration;
import java.util.List;

/** Tracks the lock delays that start when a lock holder's session is invalidated (semantics.md 2.9). Thread-safe. */
public interface LockDelays {

    /** Returns the key's remaining lock delay, or zero if it can be locked. */
    Duration remaining(Bytes key);

    /**
     * Returns the precondition for a command that acquires keys. While it holds, {@link #remaining} is current for those
     * keys, and no other command starts a delay for them.
     */
    Precondition precondition(List<Bytes> keys, Command command);
}
