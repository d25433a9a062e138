package dev.praetor.agent.check;

import dev.praetor.agent.local.LocalCheck;
import dev.praetor.check.Handover;

/** A running check. Thread-safe. */
interface RunningCheck {

    void start();

    /** Stops the check and drops in-flight results. Idempotent. */
    void stop();

    /** Returns what the check that replaces this one should know. */
    default Handover handoverTo(LocalCheck next) {
        return Handover.NONE;
    }
}
