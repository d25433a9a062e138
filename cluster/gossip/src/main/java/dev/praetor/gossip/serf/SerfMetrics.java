package dev.praetor.gossip.serf;

import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import org.jspecify.annotations.Nullable;

/** The serf metrics of one pool (metrics.md, {@code serf.*}). Thread-safe. */
public final class SerfMetrics {

    /** Records nothing. */
    public static final SerfMetrics NONE = new SerfMetrics();

    private final @Nullable Metrics metrics;
    private final Label network;

    private SerfMetrics() {
        this.metrics = null;
        this.network = new Label("network", "");
    }

    /** @param network {@code lan} or {@code wan} */
    public SerfMetrics(Metrics metrics, String network) {
        this.metrics = metrics;
        this.network = new Label("network", network);
    }

    private void count(String name) {
        if (metrics != null) {
            metrics.counter(name, network).add(1);
        }
    }

    private void sample(String name, double value) {
        if (metrics != null) {
            metrics.sample(name, network).add(value);
        }
    }

    void joined() {
        count("serf.member.join");
    }

    void left() {
        count("serf.member.left");
    }

    void failed() {
        count("serf.member.failed");
    }

    /** Counts a failed member that returned within a minute. */
    void flapped() {
        count("serf.member.flap");
    }

    /** Counts a user event, in total and by name. */
    void event(String name) {
        count("serf.events");
        if (metrics != null) {
            metrics.named().increment("serf.events." + name, network);
        }
    }

    void sent(int bytes) {
        sample("serf.msgs.sent", bytes);
    }

    void received(int bytes) {
        sample("serf.msgs.received", bytes);
    }

    void queues(int intents, int events, int queries) {
        sample("serf.queue.Intent", intents);
        sample("serf.queue.Event", events);
        sample("serf.queue.Query", queries);
    }

    /** Records a coordinate adjustment, in milliseconds. */
    void moved(double milliseconds) {
        sample("serf.coordinate.adjustment-ms", milliseconds);
    }

    /** Records the duration of a snapshot append, in milliseconds. */
    void appended(double milliseconds) {
        sample("serf.snapshot.appendLine", milliseconds);
    }

    void compacted(double milliseconds) {
        sample("serf.snapshot.compact", milliseconds);
    }
}
