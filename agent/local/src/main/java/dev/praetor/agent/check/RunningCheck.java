package dev.praetor.agent.check;

/** A running check. Thread-safe. */
interface RunningCheck {

    void start();

    /** Stops the check and drops in-flight results. Idempotent. */
    void stop();
}
