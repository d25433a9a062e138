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
 */
public record Measurement(String name, String unit, double value, double budget, boolean atLeast) {

    public Measurement(String name, String unit, double value) {
        this(name, unit, value, Double.NaN);
    }

    /** Creates a result for which lower is better. */
    public Measurement(String name, String unit, double value, double budget) {
        this(name, unit, value, budget, false);
    }

    /** Creates a result for which higher is better. */
    public static Measurement atLeast(String name, String unit, double value, double budget) {
        return new Measurement(name, unit, value, budget, true);
    }
}
