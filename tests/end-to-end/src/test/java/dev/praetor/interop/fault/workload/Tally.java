package dev.praetor.interop.fault.workload;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** Named counters. Thread-safe. */
public final class Tally {

    private final Map<String, LongAdder> counts;
    private final String prefix;

    private Tally(Map<String, LongAdder> counts, String prefix) {
        this.counts = counts;
        this.prefix = prefix;
    }

    public Tally() {
        this(new ConcurrentSkipListMap<>(), "");
    }

    /** Returns a view of these counters that adds a prefix to every name. */
    Tally withPrefix(String extraPrefix) {
        return new Tally(counts, prefix + extraPrefix);
    }

    public void count(String name) {
        counts.computeIfAbsent(prefix + name, _ -> new LongAdder()).increment();
    }

    public long of(String name) {
        LongAdder count = counts.get(prefix + name);
        return count == null ? 0 : count.sum();
    }

    /** Returns the number of requests that received an error response. */
    public long rejections() {
        return counts.entrySet().stream()
                .filter(each -> each.getKey().startsWith(prefix + "["))
                .filter(each -> !each.getKey().endsWith("[" + Outcome.NO_RESPONSE + "]"))
                .mapToLong(each -> each.getValue().sum())
                .sum();
    }

    public long total() {
        return counts.values().stream().mapToLong(LongAdder::sum).sum();
    }

    /** Formats the counters as {@code name 12, other 3}, sorted by name. */
    @Override
    public String toString() {
        return counts.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .collect(Collectors.joining(", "));
    }
}
