package dev.praetor.check;

import dev.praetor.model.catalog.HealthCheck;

/**
 * The result of one check run.
 *
 * @param inconclusive whether the run failed because of the server that ran it, and so says nothing about the target
 */
public record CheckResult(String status, String output, boolean inconclusive) {

    public CheckResult(String status, String output) {
        this(status, output, false);
    }

    /** Returns a critical result for a probe that the server could not or would not send. */
    public static CheckResult notSent(String output) {
        return new CheckResult(HealthCheck.CRITICAL, output, true);
    }

    public static CheckResult passing(String output) {
        return new CheckResult(HealthCheck.PASSING, output);
    }

    public static CheckResult warning(String output) {
        return new CheckResult(HealthCheck.WARNING, output);
    }

    public static CheckResult critical(String output) {
        return new CheckResult(HealthCheck.CRITICAL, output);
    }
}
