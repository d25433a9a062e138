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
    List<Measurement> times(Cost ofSmall, Cost ofLarge) {
        List<Measurement> results = new ArrayList<>();
        addGrowing(results, "time", ofSmall, ofLarge, cost -> cost.nanos() / 1e3);
        addGrowing(results, "CPU", ofSmall, ofLarge, Cost::cpuMicros);
        return results;
    }

    List<Measurement> memory(Cost ofSmall, Cost ofLarge) {
        return List.of(
                measurement("memory", "MB", small, ofSmall, ofSmall.bytes() / 1e6),
                measurement("memory", "MB", large, ofLarge, ofLarge.bytes() / 1e6));
    }

    private void addGrowing(
            List<Measurement> results, String what, Cost ofSmall, Cost ofLarge, ToDoubleFunction<Cost> microseconds) {
        double before = microseconds.applyAsDouble(ofSmall);
        double after = microseconds.applyAsDouble(ofLarge);
        results.add(measurement(what, "us", small, ofSmall, before));
        results.add(measurement(what, "us", large, ofLarge, after));
        // The cost of a rejection is not comparable to that of a response.
        double growth = ofSmall.responded() && ofLarge.responded() ? after / before : Double.NaN;
        results.add(new Measurement(name + ": " + what + ", growth", "x", growth));
    }

    private Measurement measurement(String what, String measure, int size, Cost cost, double value) {
        String row = String.format(Locale.ROOT, "%s: %s, %,d %s", name, what, size, unit);
        Measurement metric = new Measurement(row, measure, value);
        return cost.responded() ? metric : metric.rejected(cost.status());
    }
}
