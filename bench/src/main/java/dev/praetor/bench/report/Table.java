package dev.praetor.bench.report;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The results of one or two subjects side by side. With two, it also shows their ratio and whether it meets the budget.
 */
public final class Table {

    private final List<String> programs;
    private final Map<String, Map<String, Measurement>> rows = new LinkedHashMap<>();
    private final List<Comparison> comparisons = new ArrayList<>();

    public Table(List<String> programs) {
        this.programs = List.copyOf(programs);
    }

    public void add(String program, List<Measurement> results) {
        for (Measurement metric : results) {
            rows.computeIfAbsent(metric.name(), name -> new LinkedHashMap<>()).put(program, metric);
        }
    }

    /** Adds a row that compares two results of the same subject. The row is omitted if either result is missing. */
    public void compare(Comparison comparison) {
        comparisons.add(comparison);
    }

    public void print(PrintStream out) {
        List<List<String>> lines = new ArrayList<>();
        List<String> head = new ArrayList<>(List.of("metric", "unit"));
        head.addAll(programs);
        if (programs.size() == 2) {
            head.addAll(List.of("ratio", "budget"));
        }
        lines.add(head);
        rows.forEach((name, results) -> lines.add(line(name, results)));
        comparisons.stream()
                .filter(each -> rows.containsKey(each.metric()) && rows.containsKey(each.base()))
                .forEach(each -> lines.add(line(each)));
        int[] widths = new int[head.size()];
        for (List<String> line : lines) {
            for (int column = 0; column < line.size(); column++) {
                widths[column] = Math.max(widths[column], line.get(column).length());
            }
        }
        for (List<String> line : lines) {
            StringBuilder text = new StringBuilder();
            for (int column = 0; column < line.size(); column++) {
                String pad = " ".repeat(widths[column] - line.get(column).length());
                text.append(column < 2 ? line.get(column) + pad : pad + line.get(column))
                        .append("  ");
            }
            out.println(text.toString().stripTrailing());
        }
    }

    private List<String> line(String name, Map<String, Measurement> results) {
        List<String> line = new ArrayList<>();
        Measurement any = results.values().iterator().next();
        line.add(name);
        line.add(any.unit());
        for (String program : programs) {
            Measurement metric = results.get(program);
            line.add(metric == null ? "-" : cell(metric));
        }
        if (programs.size() == 2) {
            Measurement first = results.get(programs.get(0));
            Measurement second = results.get(programs.get(1));
            // A request that only one subject rejected is not comparable work.
            double ratio = first == null || second == null || first.rejection() != second.rejection()
                    ? Double.NaN
                    : first.value() / second.value();
            line.add(Double.isFinite(ratio) ? String.format(Locale.ROOT, "%.2f", ratio) : "-");
            line.add(verdict(any, ratio));
        }
        return line;
    }

    private List<String> line(Comparison comparison) {
        List<String> line = new ArrayList<>(List.of(comparison.name(), "x"));
        List<Measurement> results = programs.stream()
                .map(program -> new Measurement(
                        comparison.name(),
                        "x",
                        value(comparison.metric(), program) / value(comparison.base(), program),
                        comparison.budget()))
                .toList();
        results.forEach(metric -> line.add(cell(metric)));
        if (programs.size() == 2) {
            line.addAll(
                    List.of("-", verdict(results.getFirst(), results.getFirst().value())));
        }
        return line;
    }

    /** Returns NaN if the subject has no such result or rejected the request. */
    private double value(String name, String program) {
        Measurement metric = rows.getOrDefault(name, Map.of()).get(program);
        return metric == null || metric.rejection() != 0 ? Double.NaN : metric.value();
    }

    private static String verdict(Measurement metric, double ratio) {
        double budget = metric.budget();
        if (Double.isNaN(budget)) {
            return "";
        }
        String bound = String.format(Locale.ROOT, (metric.atLeast() ? ">=" : "<=") + " %.2f", budget);
        if (!Double.isFinite(ratio)) {
            return bound;
        }
        boolean met = metric.atLeast() ? ratio >= budget : ratio <= budget;
        return bound + (met ? " met" : metric.atLeast() ? " BELOW" : " OVER");
    }

    private static String cell(Measurement metric) {
        String value = Double.isNaN(metric.value()) ? "-" : number(metric.value());
        return metric.rejection() == 0 ? value : "rejected (" + metric.rejection() + ") " + value;
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : "%.2f", value);
    }
}
