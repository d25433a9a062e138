package dev.praetor.bench.scenario;

import dev.praetor.bench.report.Figure;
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
    List<Figure> times(Cost ofSmall, Cost ofLarge) {
        List<Figure> figures = new ArrayList<>();
        addGrowing(figures, "time", ofSmall, ofLarge, cost -> cost.nanos() / 1e3);
        addGrowing(figures, "CPU", ofSmall, ofLarge, Cost::cpuMicros);
        return figures;
    }

    List<Figure> memory(Cost ofSmall, Cost ofLarge) {
        return List.of(
                figure("memory", "MB", small, ofSmall, ofSmall.bytes() / 1e6),
                figure("memory", "MB", large, ofLarge, ofLarge.bytes() / 1e6));
    }

    private void addGrowing(
            List<Figure> figures, String what, Cost ofSmall, Cost ofLarge, ToDoubleFunction<Cost> microseconds) {
        double before = microseconds.applyAsDouble(ofSmall);
        double after = microseconds.applyAsDouble(ofLarge);
        figures.add(figure(what, "us", small, ofSmall, before));
        figures.add(figure(what, "us", large, ofLarge, after));
        // The cost of a rejection is not comparable to that of a response.
        double growth = ofSmall.answered() && ofLarge.answered() ? after / before : Double.NaN;
        figures.add(new Figure(name + ": " + what + ", growth", "x", growth));
    }

    private Figure figure(String what, String measure, int size, Cost cost, double value) {
        String row = String.format(Locale.ROOT, "%s: %s, %,d %s", name, what, size, unit);
        Figure figure = new Figure(row, measure, value);
        return cost.answered() ? figure : figure.refused(cost.status());
    }
}
