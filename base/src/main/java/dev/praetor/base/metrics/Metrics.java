package dev.praetor.base.metrics;

import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All metrics of a process, in intervals that begin at multiples of ten seconds. Whoever measures asks once for a metric and keeps it: measuring then
 * costs a few additions and no lookup. Any thread; intervals end and totals are read under this object's lock.
 */
public final class Metrics implements AutoCloseable {

    private static final long INTERVAL_MILLIS = 10_000;

    private final Clock clock;
    private final Timers timers;
    private final long retentionMillis;
    private final @Nullable Sinks sinks;
    private final ConcurrentMap<Id, Gauge> gauges = new ConcurrentHashMap<>();
    private final ConcurrentMap<Id, Sample> counters = new ConcurrentHashMap<>();
    private final ConcurrentMap<Id, Sample> samples = new ConcurrentHashMap<>();
    private final NamedMetrics named;
    private final TaskFailureCollector taskFailures = new TaskFailureCollector();
    private final List<Runnable> collectors = new CopyOnWriteArrayList<>();
    private final List<Consumer<byte[]>> listeners = new CopyOnWriteArrayList<>();
    private volatile MetricNames names;
    private volatile long startMillis;
    private volatile boolean hasComplete;
    private volatile boolean asked;
    private volatile Timers.@Nullable Timeout next;

    /** Metrics without a Prometheus form and without sinks. */
    public Metrics(MetricNames names, Clock clock, Timers timers) {
        this(names, Duration.ZERO, List.of(), clock, timers);
    }

    /**
     * Makes them and begins the first interval.
     *
     * @param prometheusRetention how long the Prometheus form shows what is not measured any more; zero for no such form
     * @param sinks closed with this
     */
    public Metrics(
            MetricNames names, Duration prometheusRetention, List<MetricSink> sinks, Clock clock, Timers timers) {
        this.names = names;
        this.clock = clock;
        this.timers = timers;
        this.retentionMillis = prometheusRetention.toMillis();
        this.sinks = sinks.isEmpty() ? null : new Sinks(sinks, names);
        this.named = new NamedMetrics(this::make, this.sinks, retentionMillis);
        this.startMillis = intervalStart();
        schedule();
    }

    private long intervalStart() {
        return clock.wallMillis() / INTERVAL_MILLIS * INTERVAL_MILLIS;
    }

    private void schedule() {
        long untilNext = INTERVAL_MILLIS - clock.wallMillis() % INTERVAL_MILLIS;
        next = timers.schedule(Duration.ofMillis(untilNext), this::rotate);
    }

    private void rotate() {
        Tasks.run("metrics", this::endInterval);
        schedule();
    }

    private void endInterval() {
        collect();
        synchronized (this) {
            long now = clock.wallMillis();
            gauges.values().forEach(each -> each.rotate(now));
            counters.values().forEach(each -> each.rotate(now));
            samples.values().forEach(each -> each.rotate(now));
            named.rotate(now);
            startMillis = intervalStart();
            hasComplete = true;
        }
        if (!listeners.isEmpty()) {
            byte[] json = json();
            listeners.forEach(each -> Tasks.run("metrics_listener", () -> each.accept(json)));
        }
    }

    /** Has a task set its gauges at the end of each interval and before each look. It must be quick. */
    public void collector(Runnable task) {
        collectors.add(task);
    }

    /** Whether anybody has ever looked, or is told: until then collectors may leave out what costs much to begin with. */
    public boolean isWatched() {
        return asked || retentionMillis > 0 || sinks != null;
    }

    private void collect() {
        collectors.forEach(collector -> Tasks.run("metrics_collector", collector));
        taskFailures.collect(this);
    }

    /**
     * Tells the JSON of each interval when it is complete.
     *
     * @param listener called on the thread of the timers; must neither block nor throw
     * @return ends that
     */
    public Runnable listen(Consumer<byte[]> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Changes which names are kept; the prefix and the host stay. */
    public void filter(List<String> filters, boolean keepOthers) {
        MetricNames changed = new MetricNames(names.prefix(), names.host(), filters, keepOthers);
        names = changed;
        if (sinks != null) {
            sinks.names(changed);
        }
    }

    /** The gauge of a name, without prefix and host. */
    public Gauge gauge(String name, Label... labels) {
        return gauges.computeIfAbsent(Id.of(Kind.GAUGE, name, labels), id -> new Gauge(id, sinks));
    }

    /** The counter of a name, without the prefix. */
    public Sample counter(String name, Label... labels) {
        return counters.computeIfAbsent(Id.of(Kind.COUNTER, name, labels), this::make);
    }

    /** The distribution of a name, without the prefix; times are in milliseconds. */
    public Sample sample(String name, Label... labels) {
        return samples.computeIfAbsent(Id.of(Kind.SAMPLE, name, labels), this::make);
    }

    private Sample make(Id id) {
        return new Sample(id, id.kind() == Kind.SAMPLE && retentionMillis > 0 ? new RecentValues() : null, sinks);
    }

    /** The metrics whose names or labels users and other machines choose. All others live as long as the process: the program alone may name them. */
    public NamedMetrics named() {
        return named;
    }

    /** The JSON of {@code agent/metrics}: the last complete interval, or the running one when there is no other. */
    public byte[] json() {
        MetricsJson json = new MetricsJson(shownStart());
        show(json);
        return json.text().getBytes(StandardCharsets.UTF_8);
    }

    /** The same interval as {@link #json} in lines of text, as Consul prints it on SIGUSR1. */
    public String signalText() {
        long start = shownStart();
        SignalText text = new SignalText(start, start + INTERVAL_MILLIS);
        show(text);
        return text.text();
    }

    private long shownStart() {
        return startMillis - (hasComplete ? INTERVAL_MILLIS : 0);
    }

    private void show(IntervalForm form) {
        asked = true;
        boolean complete = hasComplete;
        if (!complete) {
            collect();
        }
        MetricNames current = names;
        gauges.forEach((id, gauge) -> {
            String name = current.full(id);
            if (current.keeps(name)) {
                form.gauge(name, id.labels(), complete ? gauge.complete() : gauge.current());
            }
        });
        BiConsumer<Id, Sample> counter = (id, each) -> {
            String name = current.full(id);
            if (current.keeps(name)) {
                form.counter(name, id.labels(), complete ? each.complete() : each.current());
            }
        };
        counters.forEach(counter);
        named.counters(counter);
        BiConsumer<Id, Sample> sample = (id, each) -> {
            String name = current.full(id);
            if (current.keeps(name)) {
                form.sample(name, id.labels(), complete ? each.complete() : each.current());
            }
        };
        samples.forEach(sample);
        named.samples(sample);
    }

    /** The text that Prometheus reads; {@code null} when its retention time is not positive. */
    public byte @Nullable [] prometheus() {
        if (retentionMillis <= 0) {
            return null;
        }
        collect();
        PrometheusText text = new PrometheusText(names);
        synchronized (this) {
            long now = clock.wallMillis();
            gauges.forEach((id, gauge) -> {
                gauge.expire(now, retentionMillis);
                text.gauge(id, gauge.latest());
            });
            counters.values().forEach(each -> each.expire(now, retentionMillis));
            counters.forEach(text::counter);
            named.counters(text::counter);
            long nowNanos = System.nanoTime();
            samples.values().forEach(each -> each.expire(now, retentionMillis));
            samples.forEach((id, sample) -> text.summary(id, sample, nowNanos));
            named.samples((id, sample) -> text.summary(id, sample, nowNanos));
        }
        return text.bytes();
    }

    /** Ends the intervals and closes the sinks. */
    @Override
    public void close() {
        Timers.Timeout pending = next;
        if (pending != null) {
            pending.cancel();
        }
        if (sinks != null) {
            sinks.close();
        }
    }
}
