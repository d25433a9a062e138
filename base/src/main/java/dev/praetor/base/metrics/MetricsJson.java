package dev.praetor.base.metrics;

import dev.praetor.base.go.GoFloat;
import dev.praetor.base.json.JsonText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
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

    /** Adds all series of a gauge, which are sorted. */
    void gauges(String name, List<RestrictedSeries> all) {
        String start = begin(name).append(",\"Value\":").toString();
        StringBuilder out = new StringBuilder(all.size() * (start.length() + 64));
        for (RestrictedSeries series : all) {
            out.append(out.isEmpty() ? "" : ",").append(start).append(GoFloat.json((float) series.value()));
            labels(series.labels(), out);
        }
        gauges.put(name, out.toString());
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
        labels(labels, out);
        into.put(key.toString(), out.toString());
    }

    /** Writes the labels and closes the metric. */
    private static void labels(List<Label> labels, StringBuilder out) {
        out.append(",\"Labels\":{");
        for (int i = 0; i < labels.size(); i++) {
            JsonText.quote(i == 0 ? out : out.append(','), labels.get(i).name());
            JsonText.quote(out.append(':'), labels.get(i).value());
        }
        out.append("}}");
    }

    String text() {
        return "{\"Timestamp\":\"" + TIME.format(Instant.ofEpochMilli(startMillis)) + "\",\"Gauges\":["
                + String.join(",", gauges.values()) + "],\"Points\":[],\"Counters\":["
                + String.join(",", counters.values()) + "],\"Samples\":[" + String.join(",", samples.values()) + "]}";
    }
}
