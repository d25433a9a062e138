package dev.praetor.bench.scenario;

import dev.praetor.bench.report.Measurement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * The results of a request at two sizes, and the growth in cost between them.
 *
 * @param unit the unit of the sizes, in the plural
 */
record CostTable(String name, int small, int large, String unit) {

    /** Returns latency and CPU time, with their growth factors. */
    List<Measurement> times(Cost smallCost, Cost largeCost) {
        List<Measurement> results = new ArrayList<>();
        addWithGrowth(results, "time", smallCost, largeCost, cost -> cost.nanos() / 1e3);
        addWithGrowth(results, "CPU", smallCost, largeCost, Cost::cpuMicros);
        return results;
    }

    List<Measurement> memory(Cost smallCost, Cost largeCost) {
        return List.of(
                measurement("memory", "MB", small, smallCost, smallCost.bytes() / 1e6),
                measurement("memory", "MB", large, largeCost, largeCost.bytes() / 1e6));
    }

    private void addWithGrowth(
            List<Measurement> results,
            String label,
            Cost smallCost,
            Cost largeCost,
            ToDoubleFunction<Cost> microseconds) {
        double before = microseconds.applyAsDouble(smallCost);
        double after = microseconds.applyAsDouble(largeCost);
        results.add(measurement(label, "us", small, smallCost, before));
        results.add(measurement(label, "us", large, largeCost, after));
        // The cost of a rejection is not comparable to that of a response.
        double growth = smallCost.responded() && largeCost.responded() ? after / before : Double.NaN;
        results.add(new Measurement(name + ": " + label + ", growth", "x", growth));
    }

    private Measurement measurement(String label, String valueUnit, int size, Cost cost, double value) {
        String row = String.format(Locale.ROOT, "%s: %s, %,d %s", name, label, size, unit);
        Measurement metric = new Measurement(row, valueUnit, value);
        return cost.responded() ? metric : metric.rejected(cost.status());
    }
}
