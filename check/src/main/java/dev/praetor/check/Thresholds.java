package dev.praetor.check;

import dev.praetor.model.catalog.HealthCheck;
import org.jspecify.annotations.Nullable;

/**
 * Applies the success and failure thresholds: the status changes only after the configured number of consecutive
 * results (semantics.md 5.7). Sees only regular probes. Owned by a single check; does no I/O.
 */
final class Thresholds {

    private final int successBeforePassing;
    private final int failuresBeforeWarning;
    private final int failuresBeforeCritical;
    private int successes;
    private int failures;

    /**
     * @param healthy whether the first success takes effect at once
     * @param failing whether the first failure does
     */
    Thresholds(Probe probe, boolean healthy, boolean failing) {
        this.successBeforePassing = probe.successBeforePassing();
        this.failuresBeforeCritical = probe.failuresBeforeCritical();
        this.failuresBeforeWarning =
                probe.failuresBeforeWarning() == 0 ? failuresBeforeCritical : probe.failuresBeforeWarning();
        this.successes = healthy ? successBeforePassing : 0;
        this.failures = failing ? failuresBeforeCritical : 0;
    }

    /** Records a result and returns the new status, or {@code null} to keep the current status. */
    @Nullable
    String update(String status) {
        if (!status.equals(HealthCheck.CRITICAL)) {
            failures = 0;
            successes = Math.min(successes, Integer.MAX_VALUE - 1) + 1;
            return successes >= successBeforePassing ? status : null;
        }
        successes = 0;
        failures = Math.min(failures, Integer.MAX_VALUE - 1) + 1;
        if (failures >= failuresBeforeCritical) {
            return HealthCheck.CRITICAL;
        }
        return failures >= failuresBeforeWarning ? HealthCheck.WARNING : null;
    }

    /** Returns whether a success that counts toward no threshold is enough to pass. */
    boolean hasEnoughSuccesses() {
        return Math.max(1, successes) >= successBeforePassing;
    }

    boolean toleratesFailure() {
        return failuresBeforeCritical > 1;
    }
}
