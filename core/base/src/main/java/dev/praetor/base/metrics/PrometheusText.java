package dev.praetor.base.metrics;

import dev.praetor.base.go.GoFloat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes metrics in the Prometheus text format (metrics.md section 1). Families are sorted by name and have HELP and
 * TYPE lines. Declared families are always present. Not thread-safe.
 */
final class PrometheusText {

    private static final long WINDOW_NANOS = 10_000_000_000L;
    private static final double[] QUANTILES = {0.5, 0.9, 0.99};

    /** A metric family, with its lines sorted by labels. */
    private record Family(String type, String help, SortedMap<String, String> series) {}

    private final MetricNames names;
    private final boolean withHost;
    private final SortedMap<String, Family> families = new TreeMap<>();

    /**
     * Begins with the declared families.
     *
     * @param withHost whether gauges also appear under the name that includes the host
     */
    PrometheusText(MetricNames names, boolean server, boolean withHost) {
        this.withHost = withHost;
        this.names = names;
        for (DeclaredFamilies.Declared declared : DeclaredFamilies.of(server)) {
            String name = MetricNameSanitizer.prometheus(names.prefix() + "." + declared.name());
            String labels = declared.labels();
            String zero = declared.type().equals("summary")
                    ? summary(name, labels, new double[0], 0, 0)
                    : name + (labels.isEmpty() ? "" : "{" + labels + "}") + " 0\n";
            families.computeIfAbsent(name, _ -> new Family(declared.type(), declared.help(), new TreeMap<>()))
                    .series()
                    .put(labels, zero);
        }
        ProcessMetricsCollector.collect(this::addProcessMetric);
    }

    /** Adds a process metric, without the prefix. */
    private void addProcessMetric(String type, String name, String help, String lines) {
        families.put(name, new Family(type, help, new TreeMap<>(Map.of("", lines))));
    }

    /** Adds a gauge. It always appears without the host in its name, so that alert rules need no setting. */
    void gauge(Id id, float value) {
        String fullName = names.fullName(id);
        if (!names.allows(fullName)) {
            return;
        }
        String shared = names.counter(id.name());
        line(shared, id, "gauge", value);
        if (withHost && !fullName.equals(shared)) {
            line(fullName, id, "gauge", value);
        }
    }

    /** Adds a gauge of a {@link GaugeFamily}, which never has the host in its name. */
    void familyGauge(Id id, float value) {
        if (names.allows(names.fullName(id))) {
            line(names.counter(id.name()), id, "gauge", value);
        }
    }

    /** Adds all series of a gauge. Like {@link #familyGauge}, it omits the host. */
    void gauges(RestrictedGauge gauge) {
        String name = MetricNameSanitizer.prometheus(names.counter(gauge.name()));
        List<String> ends = gauge.formatVariants(labels -> (labels.isEmpty() ? "" : "," + labels(labels)) + "} ");
        StringBuilder out = new StringBuilder(gauge.series().size() * ends.size() * (name.length() + 48));
        StringBuilder start = new StringBuilder(name + "{");
        for (RestrictedSeries series : gauge.series()) {
            start.setLength(name.length() + 1);
            label(start, RestrictedSeries.LABEL, series.service());
            for (int i = 0; i < ends.size(); i++) {
                out.append(start).append(ends.get(i));
                out.append((int) series.values().get(i)).append('\n');
            }
        }
        put(name, "gauge", "", out.toString());
    }

    void counter(Id id, Sample sample) {
        String fullName = names.fullName(id);
        if (sample.totalCount() > 0 && names.allows(fullName)) {
            line(fullName, id, "counter", sample.totalSum());
        }
    }

    private void line(String fullName, Id id, String type, double value) {
        String name = MetricNameSanitizer.prometheus(fullName);
        String labels = labels(id.labels());
        String labelSet = labels.isEmpty() ? "" : "{" + labels + "}";
        put(name, type, labels, name + labelSet + " " + GoFloat.general(value) + "\n");
    }

    void summary(Id id, Sample sample, long nowNanos) {
        String fullName = names.fullName(id);
        if (sample.totalCount() > 0 && names.allows(fullName)) {
            String name = MetricNameSanitizer.prometheus(fullName);
            String labels = labels(id.labels());
            double[] values = sample.recent().since(nowNanos, WINDOW_NANOS);
            put(name, "summary", labels, summary(name, labels, values, sample.totalSum(), sample.totalCount()));
        }
    }

    private void put(String name, String type, String labels, String lines) {
        families.computeIfAbsent(name, key -> new Family(type, key, new TreeMap<>()))
                .series()
                .put(labels, lines);
    }

    private static String summary(String name, String labels, double[] sorted, double sum, long count) {
        StringBuilder out = new StringBuilder(256);
        String labelPrefix = labels.isEmpty() ? "" : labels + ",";
        for (double quantile : QUANTILES) {
            out.append(name)
                    .append('{')
                    .append(labelPrefix)
                    .append("quantile=\"")
                    .append(quantile)
                    .append("\"} ")
                    .append(GoFloat.general(quantile(sorted, quantile)))
                    .append('\n');
        }
        String labelSet = labels.isEmpty() ? "" : "{" + labels + "}";
        out.append(name)
                .append("_sum")
                .append(labelSet)
                .append(' ')
                .append(GoFloat.general(sum))
                .append('\n');
        return out.append(name)
                .append("_count")
                .append(labelSet)
                .append(' ')
                .append(count)
                .append('\n')
                .toString();
    }

    private static double quantile(double[] sorted, double quantile) {
        return sorted.length == 0
                ? Double.NaN
                : sorted[Math.min(sorted.length - 1, (int) Math.ceil(quantile * sorted.length) - 1)];
    }

    private static String labels(List<Label> labels) {
        List<Label> sorted = new ArrayList<>(labels);
        sorted.sort(Comparator.comparing(Label::name));
        StringBuilder out = new StringBuilder();
        for (Label label : sorted) {
            label(out.append(out.isEmpty() ? "" : ","), MetricNameSanitizer.prometheus(label.name()), label.value());
        }
        return out.toString();
    }

    private static void label(StringBuilder out, String name, String value) {
        out.append(name)
                .append("=\"")
                .append(value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n"))
                .append('"');
    }

    byte[] bytes() {
        List<String> parts = new ArrayList<>();
        families.forEach((name, family) -> {
            parts.add("# HELP " + name + " " + family.help() + "\n# TYPE " + name + " " + family.type() + "\n");
            parts.addAll(family.series().values());
        });
        return String.join("", parts).getBytes(StandardCharsets.UTF_8);
    }
}
