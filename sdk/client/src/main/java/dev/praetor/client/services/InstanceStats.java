package dev.praetor.client.services;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** Tracks an instance's calls in flight and when it was last unreachable. Thread-safe. */
final class InstanceStats {

    private static final long EXCLUSION_NANOS = 10_000_000_000L;

    private final LongSupplier clock;
    private final AtomicInteger inFlight = new AtomicInteger();
    private volatile long unreachableAt;

    /**
     * @param clock a monotonic clock, in nanoseconds
     */
    InstanceStats(LongSupplier clock) {
        this.clock = clock;
        this.unreachableAt = clock.getAsLong() - EXCLUSION_NANOS;
    }

    int inFlight() {
        return inFlight.get();
    }

    void begin() {
        inFlight.incrementAndGet();
    }

    void end() {
        inFlight.decrementAndGet();
    }

    /** Excludes the instance for 10 seconds. */
    void markUnreachable() {
        unreachableAt = clock.getAsLong();
    }

    boolean isReachable() {
        return clock.getAsLong() - unreachableAt >= EXCLUSION_NANOS;
    }
}
