package dev.praetor.base.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.Lists;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The metrics registry of a process. Intervals start at multiples of ten seconds. Callers look a metric up once and
 * keep it, so recording costs only a few additions. Thread-safe; interval rotation and reads of totals hold this
 * object's lock.
 */
public final class Metrics implements AutoCloseable {

    private static final long INTERVAL_MILLIS = 10_000;
    private static final long DEFAULT_RETENTION_MILLIS = 60_000;

    private final Clock clock;
    private final Timers timers;
    private final long retentionMillis;
    private final boolean expectsScrapes;
    private final @Nullable Sinks sinks;
    private final ConcurrentMap<Id, Gauge> gauges = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, GaugeFamily> families = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, Supplier<RestrictedGauge>> restricted = new ConcurrentHashMap<>();
    private final ConcurrentMap<Id, Sample> counters = new ConcurrentHashMap<>();
    private final ConcurrentMap<Id, Sample> samples = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final Map<String, AtomicBoolean> optIns = new HashMap<>();

    private final NamedMetrics named;
    private final TaskFailureCollector taskFailures = new TaskFailureCollector();
    private final List<Runnable> closeTasks = new CopyOnWriteArrayList<>();
    private final List<Runnable> collectors = new CopyOnWriteArrayList<>();
    private final List<Consumer<byte[]>> listeners = new CopyOnWriteArrayList<>();
    private volatile MetricNames names;
    private volatile long startMillis;
    private volatile boolean hasComplete;
    private volatile boolean requested;
    private volatile boolean scraped;
    private volatile boolean server;
    private volatile Timers.@Nullable Timeout next;

    /**
     * Creates a registry and starts the first interval. Tests use {@code ManualMetrics}, or pass manual timers.
     *
     * @param prometheusRetention how long Prometheus output keeps an idle gauge or {@link #named} metric. With zero,
     *     that is a minute, the output omits the host name, and quantiles are tracked only from the first scrape
     * @param sinks closed with this registry
     */
    public Metrics(
            MetricNames names, Duration prometheusRetention, List<MetricSink> sinks, Clock clock, Timers timers) {
        this.names = names;
        this.clock = clock;
        this.timers = timers;
        this.expectsScrapes = prometheusRetention.isPositive();
        this.retentionMillis = expectsScrapes ? prometheusRetention.toMillis() : DEFAULT_RETENTION_MILLIS;
        this.sinks = sinks.isEmpty() ? null : new Sinks(sinks, names);
        this.named = new NamedMetrics(this::create, this.sinks, retentionMillis);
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
            forEachInFamilies((_, each) -> each.rotate(now));
            counters.values().forEach(each -> each.rotate(now));
            samples.values().forEach(each -> each.rotate(now));
            named.rotate(now);
            startMillis = intervalStart();
            hasComplete = true;
        }
        pushRestricted();
        if (!listeners.isEmpty()) {
            byte[] json = json();
            listeners.forEach(each -> Tasks.run("metrics_listener", () -> each.accept(json)));
        }
    }

    private void pushRestricted() {
        Sinks targets = sinks;
        if (targets != null) {
            forEachRestricted(names::requests, _ -> true, gauge -> {
                List<List<Label>> variants = gauge.formatVariants(labels -> labels);
                for (RestrictedSeries series : gauge.series()) {
                    List<Label> service = List.of(new Label(RestrictedSeries.LABEL, series.service()));
                    for (int i = 0; i < variants.size(); i++) {
                        targets.emit(
                                new Id(Kind.GAUGE, gauge.name(), Lists.concat(service, variants.get(i))),
                                series.values().get(i));
                    }
                }
            });
        }
    }

    /** Registers a task that sets gauges at the end of each interval and before each read. It must be fast. */
    public void collector(Runnable task) {
        collectors.add(task);
    }

    /** Whether the metrics have ever been read or are exported. Until then, collectors may skip expensive setup. */
    public boolean isWatched() {
        return requested || scraped || expectsScrapes || sinks != null;
    }

    /** Registers a task that releases a collector's resources when the metrics are closed. */
    public void onClose(Runnable task) {
        closeTasks.add(task);
    }

    private void collect() {
        collectors.forEach(collector -> Tasks.run("metrics_collector", collector));
        taskFailures.collect(this);
    }

    /**
     * Passes the JSON of each completed interval to a listener.
     *
     * @param listener called on the timer thread; must neither block nor throw
     * @return a callback that removes the listener
     */
    public Runnable listen(Consumer<byte[]> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Replaces the name filters. The prefix and host are unchanged. */
    public synchronized void filter(List<String> filters, boolean allowByDefault) {
        MetricNames changed = new MetricNames(names.prefix(), names.host(), filters, allowByDefault);
        names = changed;
        optIns.forEach((name, enabled) -> enabled.set(changed.requests(name)));
        if (sinks != null) {
            sinks.names(changed);
        }
    }

    /**
     * Returns whether an expensive metric is enabled, which takes a filter with exactly its name. The result follows
     * {@link #filter} and is cheap to read.
     */
    public synchronized BooleanSupplier optIn(String name) {
        AtomicBoolean requested = optIns.computeIfAbsent(name, _ -> new AtomicBoolean(names.requests(name)));
        return requested::get;
    }

    /** Returns a gauge. The name excludes the prefix and host. */
    public Gauge gauge(String name, Label... labels) {
        return gauges.computeIfAbsent(Id.of(Kind.GAUGE, name, labels), id -> new Gauge(id, sinks));
    }

    /** Returns a family of gauges, for a collector to fill. The name excludes the prefix and host. */
    public GaugeFamily gaugeFamily(String name) {
        return families.computeIfAbsent(name, _ -> new GaugeFamily(name, sinks));
    }

    /**
     * Registers a gauge that only some readers may see. It is left out wherever the reader is unknown: in {@link
     * #listen}, in {@link #signalText}, and in sinks unless a filter has exactly its name.
     *
     * @param source returns the current series for each read, so none is ever stale. It bounds their number
     * @param variants the second label of each of a service's series, if it has several; sorted
     */
    public void restrictedGauge(String name, Supplier<List<RestrictedSeries>> source, Label... variants) {
        restricted.put(name, () -> new RestrictedGauge(name, List.of(variants), source.get()));
    }

    private void forEachRestricted(
            Predicate<String> wanted, Predicate<String> readable, Consumer<RestrictedGauge> reader) {
        restricted.forEach((name, source) -> {
            if (wanted.test(name) && names.allows(names.gauge(name))) {
                Tasks.run("metrics_collector", () -> {
                    RestrictedGauge all = source.get();
                    List<RestrictedSeries> visible = RestrictedSeries.select(all.series(), readable);
                    if (!visible.isEmpty()) {
                        reader.accept(new RestrictedGauge(name, all.variants(), visible));
                    }
                });
            }
        });
    }

    private void forEachInFamilies(BiConsumer<Id, Gauge> reader) {
        families.values().forEach(family -> family.forEach(reader));
    }

    /** Returns a counter. The name excludes the prefix. */
    public Sample counter(String name, Label... labels) {
        return counters.computeIfAbsent(Id.of(Kind.COUNTER, name, labels), this::create);
    }

    /** Returns a distribution. The name excludes the prefix, and times are in milliseconds. */
    public Sample sample(String name, Label... labels) {
        return samples.computeIfAbsent(Id.of(Kind.SAMPLE, name, labels), this::create);
    }

    private Sample create(Id id) {
        return new Sample(
                id, id.kind() == Kind.SAMPLE && (expectsScrapes || scraped) ? new RecentValues() : null, sinks);
    }

    /**
     * Returns the metrics whose names or labels come and go. All other metrics live as long as the
     * process, so their names must come from the code.
     */
    public NamedMetrics named() {
        return named;
    }

    /**
     * Returns the JSON of {@code agent/metrics}: the last complete interval, or the current one if none is complete.
     */
    public byte[] json() {
        MetricsJson json = new MetricsJson(reportedStart());
        report(json);
        return json.text().getBytes(StandardCharsets.UTF_8);
    }

    /** Like {@link #json()}, with the current values of the restricted series whose subjects are readable. */
    public byte[] json(Predicate<String> readable) {
        MetricsJson json = new MetricsJson(reportedStart());
        report(json);
        forEachRestricted(_ -> true, readable, gauge -> json.gauges(names.gauge(gauge.name()), gauge));
        return json.text().getBytes(StandardCharsets.UTF_8);
    }

    /** The same interval as {@link #json} in lines of text, as Consul prints it on SIGUSR1. */
    public String signalText() {
        long start = reportedStart();
        SignalText text = new SignalText(start, start + INTERVAL_MILLIS);
        report(text);
        return text.text();
    }

    private long reportedStart() {
        return startMillis - (hasComplete ? INTERVAL_MILLIS : 0);
    }

    private void report(IntervalFormat format) {
        requested = true;
        boolean complete = hasComplete;
        if (!complete) {
            collect();
        }
        MetricNames current = names;
        BiConsumer<Id, Gauge> gauge = (id, each) -> {
            String name = current.fullName(id);
            if (current.allows(name)) {
                format.gauge(name, id.labels(), complete ? each.complete() : each.current());
            }
        };
        gauges.forEach(gauge);
        forEachInFamilies(gauge);
        BiConsumer<Id, Sample> counter = (id, each) -> {
            String name = current.fullName(id);
            if (current.allows(name)) {
                format.counter(name, id.labels(), complete ? each.complete() : each.current());
            }
        };
        counters.forEach(counter);
        named.counters(counter);
        BiConsumer<Id, Sample> sample = (id, each) -> {
            String name = current.fullName(id);
            if (current.allows(name)) {
                format.sample(name, id.labels(), complete ? each.complete() : each.current());
            }
        };
        samples.forEach(sample);
        named.samples(sample);
    }

    /** Adds the families that only servers declare to the Prometheus text. */
    public void declareServerFamilies() {
        server = true;
    }

    /** Returns the Prometheus text. */
    public byte[] prometheus() {
        return prometheus(_ -> false, List.of());
    }

    /** Like {@link #prometheus()}, with the restricted series whose subjects are readable, and further gauges. */
    public byte[] prometheus(Predicate<String> readable, List<GaugeValue> more) {
        scraped = true;
        collect();
        PrometheusText text = new PrometheusText(names, server, expectsScrapes);
        more.forEach(each -> text.familyGauge(new Id(Kind.GAUGE, each.name(), each.labels()), (float) each.value()));
        forEachRestricted(_ -> true, readable, text::gauges);
        synchronized (this) {
            long now = clock.wallMillis();
            gauges.forEach((id, gauge) -> {
                gauge.expire(now, retentionMillis);
                float latest = gauge.latest();
                if (!Float.isNaN(latest) || gauge.isUnknown()) {
                    text.gauge(id, latest);
                }
            });
            forEachInFamilies((id, gauge) -> text.familyGauge(id, gauge.latest()));
            counters.forEach(text::counter);
            named.counters(text::counter);
            long nowNanos = System.nanoTime();
            samples.forEach((id, sample) -> text.summary(id, sample, nowNanos));
            named.samples((id, sample) -> text.summary(id, sample, nowNanos));
        }
        return text.bytes();
    }

    /** Stops interval rotation and closes the sinks. */
    @Override
    public void close() {
        closeTasks.forEach(Runnable::run);
        Timers.Timeout pending = next;
        if (pending != null) {
            pending.cancel();
        }
        if (sinks != null) {
            sinks.close();
        }
    }
}
