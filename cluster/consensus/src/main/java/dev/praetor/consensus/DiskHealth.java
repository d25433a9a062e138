package dev.praetor.consensus;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Whether a member's disk still completes writes. Thread-safe. No method does I/O or takes a Raft lock. */
public interface DiskHealth {
    /** For a member without a disk. */
    DiskHealth IN_MEMORY = new DiskHealth() {};

    /** Returns how long the oldest unfinished write has taken so far, not counting pauses of the process. */
    default Duration pending() {
        return Duration.ZERO;
    }

    /** Returns whether a current or recent write has taken too long for this member to vote in time. */
    default boolean isSlow() {
        return false;
    }

    /** Returns whether a write has taken so long that the disk counts as hung. */
    default boolean isStalled() {
        return false;
    }

    /**
     * Names the leader of the other members, which a stalled member cannot learn through Raft. It replaces
     * {@link Consensus#leadership} until the stall ends.
     *
     * @param leader null if the others have no working leader
     */
    default void bypass(@Nullable Leadership leader) {}

    /** Returns whether the others continue without this stalled member, so that its state is getting older. */
    default boolean isBypassed() {
        return false;
    }

    /** Reports the stall as a fatal error, unless it has ended. */
    default void giveUp() {}
}
