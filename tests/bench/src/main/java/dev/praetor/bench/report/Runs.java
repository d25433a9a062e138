package dev.praetor.bench.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Combines the results of several runs of one scenario on one subject. Not thread-safe. */
public final class Runs {

    private final Map<String, List<Measurement>> rows = new LinkedHashMap<>();

    /** Adds the results of a run. A run that was aborted may lack some rows. */
    public void add(List<Measurement> results) {
        for (Measurement result : results) {
            rows.computeIfAbsent(result.name(), _ -> new ArrayList<>()).add(result);
        }
    }

    /**
     * Returns the median of each row. A row without a unit counts events such as failed requests, which a median would
     * hide, so it gets the total instead.
     */
    public List<Measurement> summary() {
        return rows.values().stream().map(Runs::summarize).toList();
    }

    private static Measurement summarize(List<Measurement> row) {
        Measurement first = row.getFirst();
        double[] values = row.stream()
                .mapToDouble(Measurement::value)
                .filter(value -> !Double.isNaN(value))
                .sorted()
                .toArray();
        double value = first.unit().isEmpty() ? Arrays.stream(values).sum() : median(values);
        return new Measurement(first.name(), first.unit(), value, first.budget(), first.atLeast());
    }

    private static double median(double[] sorted) {
        return sorted.length == 0 ? Double.NaN : (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
