package dev.praetor.base.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Gauges of one name, one for each object in a changing set. A gauge disappears with its object instead of keeping its
 * last value, which could fire an alert. The caller bounds their number. Thread-safe.
 */
public final class GaugeFamily {

    private final String name;
    private final @Nullable Sinks sinks;

    @GuardedBy("this")
    private Map<Id, Gauge> gauges = Map.of();

    GaugeFamily(String name, @Nullable Sinks sinks) {
        this.name = name;
        this.sinks = sinks;
    }

    /** Sets the gauges with these labels, and removes all others. */
    public synchronized void replace(Map<List<Label>, Double> values) {
        Map<Id, Gauge> next = HashMap.newHashMap(values.size());
        for (Map.Entry<List<Label>, Double> value : values.entrySet()) {
            Id id = Id.of(Kind.GAUGE, name, value.getKey().toArray(Label[]::new));
            Gauge known = gauges.get(id);
            Gauge gauge = known == null ? new Gauge(id, sinks) : known;
            gauge.set(value.getValue());
            next.put(id, gauge);
        }
        gauges = next;
    }

    synchronized void forEach(BiConsumer<Id, Gauge> reader) {
        gauges.forEach(reader);
    }
}
