package dev.praetor.base.metrics;

import java.util.List;

/** Receives the metrics of one interval in any order and formats them. Not thread-safe. */
interface IntervalFormat {

    /** Adds a gauge. NaN means that it was not set in the interval. */
    void gauge(String name, List<Label> labels, float value);

    /** Adds a counter. Empty values mean that it was not incremented in the interval. */
    void counter(String name, List<Label> labels, Aggregate values);

    /** Adds a distribution, like {@link #counter}. */
    void sample(String name, List<Label> labels, Aggregate values);
}
