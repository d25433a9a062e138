package dev.praetor.bench.library;

import dev.praetor.bench.report.Measurement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Benchmarks the Java libraries and prints each result with its budget. These budgets are absolute, not ratios. */
public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<Measurement> results = new ArrayList<>();
        results.add(ClientCosts.jarSize());
        results.addAll(ClientCosts.picks());
        results.addAll(ServerCosts.measure());
        results.addAll(ClientCosts.watches());
        for (Measurement metric : results) {
            String budget =
                    Double.isNaN(metric.budget()) ? "" : String.format(Locale.ROOT, "  <= %,.0f", metric.budget());
            System.out.printf(
                    Locale.ROOT, "%-62s %,14.1f %-3s%s%n", metric.name(), metric.value(), metric.unit(), budget);
        }
        System.exit(0);
    }
}
