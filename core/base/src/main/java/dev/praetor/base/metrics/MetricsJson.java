package dev.praetor.base.metrics;

import dev.praetor.base.go.GoFloat;
import dev.praetor.base.json.JsonText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes an interval as {@code agent/metrics} does, each list sorted by name and labels. Used by one thread. */
final class MetricsJson implements IntervalFormat {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss '+0000 UTC'").withZone(ZoneOffset.UTC);

    private final long startMillis;
    private final SortedMap<String, String> gauges = new TreeMap<>();
    private final SortedMap<String, String> counters = new TreeMap<>();
    private final SortedMap<String, String> samples = new TreeMap<>();

    MetricsJson(long startMillis) {
        this.startMillis = startMillis;
    }

    @Override
    public void gauge(String name, List<Label> labels, float value) {
        if (Float.isNaN(value)) {
            return;
        }
        StringBuilder out = begin(name);
        out.append(",\"Value\":").append(GoFloat.json(value));
        end(gauges, name, labels, out);
    }

    void gauges(String name, RestrictedGauge gauge) {
        String start = begin(name).append(",\"Value\":").toString();
        List<String> ends = gauge.formatVariants(
                labels -> closeLabels(new StringBuilder(), ",", labels).toString());
        StringBuilder out = new StringBuilder(gauge.series().size() * ends.size() * (start.length() + 64));
        StringBuilder service = new StringBuilder(",\"Labels\":{\"" + RestrictedSeries.LABEL + "\":");
        int labelLength = service.length();
        for (RestrictedSeries series : gauge.series()) {
            service.setLength(labelLength);
            JsonText.quote(service, series.service());
            for (int i = 0; i < ends.size(); i++) {
                out.append(start).append((int) series.values().get(i));
                out.append(service).append(ends.get(i)).append(',');
            }
        }
        gauges.put(name, out.substring(0, out.length() - 1));
    }

    @Override
    public void counter(String name, List<Label> labels, Aggregate values) {
        aggregate(counters, name, labels, values);
    }

    @Override
    public void sample(String name, List<Label> labels, Aggregate values) {
        aggregate(samples, name, labels, values);
    }

    private static void aggregate(SortedMap<String, String> into, String name, List<Label> labels, Aggregate values) {
        if (values.isEmpty()) {
            return;
        }
        StringBuilder out = begin(name);
        out.append(",\"Count\":").append(values.count());
        out.append(",\"Rate\":").append(GoFloat.json(values.sum() / 10));
        out.append(",\"Sum\":").append(GoFloat.json(values.sum()));
        out.append(",\"Min\":").append(GoFloat.json(values.minimum()));
        out.append(",\"Max\":").append(GoFloat.json(values.maximum()));
        out.append(",\"Mean\":").append(GoFloat.json(values.mean()));
        out.append(",\"Stddev\":").append(GoFloat.json(values.deviation()));
        end(into, name, labels, out);
    }

    private static StringBuilder begin(String name) {
        StringBuilder out = new StringBuilder("{\"Name\":");
        JsonText.quote(out, name);
        return out;
    }

    private static void end(SortedMap<String, String> into, String name, List<Label> labels, StringBuilder out) {
        StringBuilder key = new StringBuilder(name);
        labels.forEach(label -> key.append(';').append(label.name()).append('=').append(label.value()));
        into.put(
                key.toString(),
                closeLabels(out.append(",\"Labels\":{"), "", labels).toString());
    }

    /** Writes the remaining labels and closes the metric. */
    private static StringBuilder closeLabels(StringBuilder out, String separator, List<Label> labels) {
        for (int i = 0; i < labels.size(); i++) {
            JsonText.quote(out.append(i == 0 ? separator : ","), labels.get(i).name());
            JsonText.quote(out.append(':'), labels.get(i).value());
        }
        return out.append("}}");
    }

    String text() {
        List<String> parts = new ArrayList<>();
        parts.add("{\"Timestamp\":\"" + TIME.format(Instant.ofEpochMilli(startMillis)) + "\",\"Gauges\":[");
        addList(parts, gauges, "],\"Points\":[],\"Counters\":[");
        addList(parts, counters, "],\"Samples\":[");
        addList(parts, samples, "]}");
        return String.join("", parts);
    }

    private static void addList(List<String> parts, SortedMap<String, String> metrics, String end) {
        String separator = "";
        for (String metric : metrics.values()) {
            parts.add(separator);
            parts.add(metric);
            separator = ",";
        }
        parts.add(end);
    }
}
