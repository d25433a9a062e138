package dev.praetor.base.metrics;

import java.util.List;

/** Forwards values that pass the filters to the sinks, under their full names. Thread-safe. */
final class Sinks {

    private final List<MetricSink> all;
    private volatile MetricNames names;

    Sinks(List<MetricSink> all, MetricNames names) {
        this.all = List.copyOf(all);
        this.names = names;
    }

    void names(MetricNames changed) {
        names = changed;
    }

    void emit(Id id, double value) {
        MetricNames current = names;
        if (!current.allows(current.fullName(id))) {
            return;
        }
        for (MetricSink sink : all) {
            switch (id.kind()) {
                case GAUGE ->
                    sink.gauge(
                            sink.wantsHost() ? current.gauge(id.name()) : current.counter(id.name()),
                            id.labels(),
                            value);
                case COUNTER -> sink.counter(current.counter(id.name()), id.labels(), value);
                case SAMPLE -> sink.sample(current.counter(id.name()), id.labels(), value);
            }
        }
    }

    void close() {
        all.forEach(MetricSink::close);
    }
}
