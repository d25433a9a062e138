package dev.praetor.bench.report;

import java.util.List;
import java.util.stream.IntStream;

/**
 * How much a series rose from its first third to its last third.
 *
 * <p>Caches and logs fill and empty in cycles, so a mean or a fitted slope depends on where the series cuts a cycle. The
 * <em>floor</em>, which is the lowest value of a third, does not, provided that each third contains a whole cycle. A leak
 * raises it. The samples can miss the true floor by one step, so the median step is added to the tolerance.
 *
 * <p>The floor does not show a leak that begins in the last third, or cycles that keep growing. The <em>peak</em> does. It
 * is the 90th percentile, which ignores a few spikes, and may also rise by half of the first third's range.
 */
public record Trend(double floorRise, double peakRise, boolean isLevel) {

    private static final int MIN_SAMPLES = 9;
    private static final double PEAK = 0.9;

    /** Judges samples that were taken at equal intervals. The tolerance has the unit of the samples. */
    public static Trend of(List<Double> samples, double tolerance) {
        int count = samples.size();
        if (count < MIN_SAMPLES || !samples.stream().allMatch(Double::isFinite)) {
            throw new IllegalArgumentException("expected at least " + MIN_SAMPLES + " finite samples, got " + samples);
        }
        List<Double> first = samples.subList(0, count / 3);
        List<Double> last = samples.subList(count - count / 3, count);
        List<Double> steps = IntStream.range(1, count)
                .mapToObj(each -> Math.abs(samples.get(each) - samples.get(each - 1)))
                .toList();
        double allowed = tolerance + quantile(steps, 0.5);
        double range = quantile(first, PEAK) - quantile(first, 0);
        double floorRise = quantile(last, 0) - quantile(first, 0);
        double peakRise = quantile(last, PEAK) - quantile(first, PEAK);
        return new Trend(floorRise, peakRise, floorRise <= allowed && peakRise <= allowed + range / 2);
    }

    private static double quantile(List<Double> values, double quantile) {
        return values.stream().sorted().toList().get((int) (quantile * (values.size() - 1)));
    }
}
