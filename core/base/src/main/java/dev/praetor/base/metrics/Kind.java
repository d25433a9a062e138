package dev.praetor.base.metrics;

/** The kinds of metrics. */
enum Kind {
    /** Reports the last value. */
    GAUGE,
    /** Reports the sum of increments. */
    COUNTER,
    /** Reports the distribution of values. Times are in milliseconds. */
    SAMPLE
}
