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

    private final List<String> subjects;
    private final Map<String, Map<String, Measurement>> rows = new LinkedHashMap<>();

    public Table(List<String> subjects) {
        this.subjects = List.copyOf(subjects);
    }

    public void add(String subject, List<Measurement> results) {
        for (Measurement metric : results) {
            rows.computeIfAbsent(metric.name(), name -> new LinkedHashMap<>()).put(subject, metric);
        }
    }

    public void print(PrintStream out) {
        List<List<String>> lines = new ArrayList<>();
        List<String> header = new ArrayList<>(List.of("metric", "unit"));
        header.addAll(subjects);
        if (subjects.size() == 2) {
            header.addAll(List.of("ratio", "budget"));
        }
        lines.add(header);
        rows.forEach((name, results) -> lines.add(line(name, results)));
        int[] widths = new int[header.size()];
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
        for (String subject : subjects) {
            Measurement metric = results.get(subject);
            line.add(metric == null ? "-" : cell(metric));
        }
        if (subjects.size() == 2) {
            Measurement first = results.get(subjects.get(0));
            Measurement second = results.get(subjects.get(1));
            double ratio = first == null || second == null ? Double.NaN : first.value() / second.value();
            line.add(Double.isFinite(ratio) ? String.format(Locale.ROOT, "%.2f", ratio) : "-");
            line.add(verdict(any, ratio));
        }
        return line;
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
        return Double.isNaN(metric.value()) ? "-" : number(metric.value());
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : "%.2f", value);
    }
}
