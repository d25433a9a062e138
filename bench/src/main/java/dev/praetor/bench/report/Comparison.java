package dev.praetor.bench.report;

/**
 * The ratio of two results of the same subject.
 *
 * @param name the row label
 * @param metric the name of the numerator
 * @param base the name of the denominator
 * @param budget the maximum ratio for the first subject
 */
public record Comparison(String name, String metric, String base, double budget) {}
