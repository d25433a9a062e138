package dev.praetor.bench.report;

/**
 * A benchmark result.
 *
 * @param name the row label
 * @param unit the unit, as printed
 * @param value the measured value, or NaN if it could not be measured
 * @param budget the bound on the ratio of the first subject's value to the second's (see docs/ARCHITECTURE.md), or NaN
 *     if there is none
 * @param atLeast whether higher is better, which makes the budget a lower bound
 * @param rejection the HTTP status with which the subject rejected the request, or 0 if it was accepted
 */
public record Measurement(String name, String unit, double value, double budget, boolean atLeast, int rejection) {

    public Measurement(String name, String unit, double value) {
        this(name, unit, value, Double.NaN);
    }

    /** Creates a result for which lower is better. */
    public Measurement(String name, String unit, double value, double budget) {
        this(name, unit, value, budget, false, 0);
    }

    /** Creates a result for which higher is better. */
    public static Measurement atLeast(String name, String unit, double value, double budget) {
        return new Measurement(name, unit, value, budget, true, 0);
    }

    /** Returns a copy marked as rejected with the given status. */
    public Measurement rejected(int status) {
        return new Measurement(name, unit, value, budget, atLeast, status);
    }
}
