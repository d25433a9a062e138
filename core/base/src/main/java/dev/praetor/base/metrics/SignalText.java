package dev.praetor.base.metrics;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Writes an interval as Consul prints it on SIGUSR1: a line for each metric, {@code [time][kind] 'name': values}, with
 * the values of labels as parts of the name. {@code LastUpdated} is the end of the interval, since the times of single
 * values are not kept. Used by one thread.
 */
final class SignalText implements IntervalFormat {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss '+0000 UTC'").withZone(ZoneOffset.UTC);

    private final String start;
    private final String end;
    private final SortedSet<String> gauges = new TreeSet<>();
    private final SortedSet<String> counters = new TreeSet<>();
    private final SortedSet<String> samples = new TreeSet<>();

    SignalText(long startMillis, long endMillis) {
        this.start = TIME.format(Instant.ofEpochMilli(startMillis));
        this.end = TIME.format(Instant.ofEpochMilli(endMillis));
    }

    @Override
    public void gauge(String name, List<Label> labels, float value) {
        if (!Float.isNaN(value)) {
            gauges.add(line('G', name, labels, decimals(value)));
        }
    }

    @Override
    public void counter(String name, List<Label> labels, Aggregate values) {
        if (!values.isEmpty()) {
            counters.add(line('C', name, labels, text(values)));
        }
    }

    @Override
    public void sample(String name, List<Label> labels, Aggregate values) {
        if (!values.isEmpty()) {
            samples.add(line('S', name, labels, text(values)));
        }
    }

    private String line(char kind, String name, List<Label> labels, String values) {
        StringBuilder out = new StringBuilder(160);
        out.append('[').append(start).append("][").append(kind).append("] '").append(MetricNameSanitizer.visible(name));
        labels.forEach(label -> out.append('.').append(MetricNameSanitizer.statsd(label.value())));
        return out.append("': ").append(values).append('\n').toString();
    }

    private String text(Aggregate values) {
        double deviation = values.deviation();
        String spread = deviation == 0
                ? ""
                : " Min: " + decimals(values.minimum()) + " Mean: " + decimals(values.mean()) + " Max: "
                        + decimals(values.maximum()) + " Stddev: " + decimals(deviation);
        return "Count: " + values.count() + spread + " Sum: " + decimals(values.sum()) + " LastUpdated: " + end;
    }

    private static String decimals(double value) {
        return String.format(Locale.ROOT, "%.3f", value);
    }

    String text() {
        return String.join("", gauges) + String.join("", counters) + String.join("", samples);
    }
}
