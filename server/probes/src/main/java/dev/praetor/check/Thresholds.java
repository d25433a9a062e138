package dev.praetor.check;

import dev.praetor.model.catalog.HealthCheck;
import org.jspecify.annotations.Nullable;

/**
 * Applies the success and failure thresholds: the status changes only after the configured number of consecutive
 * results (semantics.md 5.7). Owned by a single check; does no I/O.
 */
final class Thresholds {

    private final int successBeforePassing;
    private final int failuresBeforeWarning;
    private final int failuresBeforeCritical;
    private int successes;
    private int failures;

    /**
     * @param successes those that count already
     * @param failing whether the first failure takes effect at once
     */
    Thresholds(Probe probe, int successes, boolean failing) {
        this.successBeforePassing = probe.successBeforePassing();
        this.failuresBeforeCritical = probe.failuresBeforeCritical();
        this.failuresBeforeWarning =
                probe.failuresBeforeWarning() == 0 ? failuresBeforeCritical : probe.failuresBeforeWarning();
        this.successes = successes;
        this.failures = failing ? failuresBeforeCritical : 0;
    }

    /** Records a result and returns the new status, or {@code null} to keep the current status. */
    @Nullable
    String update(String status) {
        if (!status.equals(HealthCheck.CRITICAL)) {
            failures = 0;
            countSuccess();
            return successes >= successBeforePassing ? status : null;
        }
        successes = 0;
        failures = Math.min(failures, Integer.MAX_VALUE - 1) + 1;
        if (failures >= failuresBeforeCritical) {
            return HealthCheck.CRITICAL;
        }
        return failures >= failuresBeforeWarning ? HealthCheck.WARNING : null;
    }

    void countSuccess() {
        successes = Math.min(successes, Integer.MAX_VALUE - 1) + 1;
    }

    int successes() {
        return successes;
    }

    /** Returns whether a success that counts toward no threshold is enough to pass. */
    boolean hasEnoughSuccesses() {
        return Math.max(1, successes) >= successBeforePassing;
    }

    boolean toleratesFailure() {
        return failuresBeforeCritical > 1;
    }
}
