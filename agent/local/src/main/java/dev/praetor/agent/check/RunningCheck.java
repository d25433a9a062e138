package dev.praetor.agent.check;

import dev.praetor.agent.local.LocalCheck;
import dev.praetor.check.Handover;
import java.time.Duration;

/** A running check. Thread-safe. */
interface RunningCheck {

    void start();

    /** Stops the check and drops in-flight results. Idempotent. */
    void stop();

    /** Returns whether the latest result is a success that is no older than this. */
    default boolean passedWithin(Duration age) {
        return false;
    }

    /** Returns what the check that replaces this one should know. */
    default Handover handoverTo(LocalCheck next) {
        return Handover.NONE;
    }
}
