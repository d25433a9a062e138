package dev.praetor.base.metrics;

import java.util.List;

/**
 * Receives each value as it is recorded, for an external system. Must be thread-safe and must neither block nor throw.
 */
public interface MetricSink extends AutoCloseable {

    /** Records a gauge. The name includes the prefix and host. */
    void gauge(String name, List<Label> labels, double value);

    /** Records a counter increment. */
    void counter(String name, List<Label> labels, double value);

    /** Records a value of a distribution. Times are in milliseconds. */
    void sample(String name, List<Label> labels, double value);

    /** Whether gauge names include the host. */
    default boolean wantsHost() {
        return true;
    }

    @Override
    void close();
}
