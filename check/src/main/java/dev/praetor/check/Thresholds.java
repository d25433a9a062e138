package dev.praetor.check;

import dev.praetor.model.catalog.HealthCheck;
import org.jspecify.annotations.Nullable;

/**
 * Applies the success and failure thresholds: the status changes only after the configured number of consecutive
 * results (semantics.md 5.7). The counters start at their thresholds, so the first result always takes effect. Owned by
 * a single check; does no I/O.
 */
public final class Thresholds {

    private final int successBeforePassing;
    private final int failuresBeforeWarning;
    private final int failuresBeforeCritical;
    private int successes;
    private int failures;

    public Thresholds(Probe probe) {
        this(probe.successBeforePassing(), probe.failuresBeforeWarning(), probe.failuresBeforeCritical());
    }

    /**
     * @param failuresBeforeWarning zero means the same as {@code failuresBeforeCritical}
     */
    public Thresholds(int successBeforePassing, int failuresBeforeWarning, int failuresBeforeCritical) {
        this.successBeforePassing = successBeforePassing;
        this.failuresBeforeWarning = failuresBeforeWarning == 0 ? failuresBeforeCritical : failuresBeforeWarning;
        this.failuresBeforeCritical = failuresBeforeCritical;
        this.successes = successBeforePassing;
        this.failures = failuresBeforeCritical;
    }

    /** Returns thresholds that must be reached in full to leave a status. An empty status means a new check. */
    public static Thresholds resuming(Probe probe, String status) {
        Thresholds thresholds = new Thresholds(probe);
        if (!status.isEmpty()) {
            thresholds.successes = status.equals(HealthCheck.PASSING) ? thresholds.successes : 0;
            thresholds.failures = status.equals(HealthCheck.CRITICAL) ? thresholds.failures : 0;
        }
        return thresholds;
    }

    /** Records a result and returns the new status, or {@code null} to keep the current status. */
    @Nullable
    public String update(String status) {
        if (status.equals(HealthCheck.CRITICAL)) {
            return recordFailure();
        }
        failures = 0;
        successes = Math.min(successes, Integer.MAX_VALUE - 1) + 1;
        return successes >= successBeforePassing ? status : null;
    }

    private @Nullable String recordFailure() {
        successes = 0;
        failures = Math.min(failures, Integer.MAX_VALUE - 1) + 1;
        if (failures >= failuresBeforeCritical) {
            return HealthCheck.CRITICAL;
        }
        return failures >= failuresBeforeWarning ? HealthCheck.WARNING : null;
    }
}
