package dev.praetor.mesh.graph;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Bounds the derived values that an agent's graphs hold together. Large values may use only part of the limit, so that
 * one oversized configuration leaves room for the other proxies. Thread-safe.
 */
public final class GraphMemory {

    private static final int LARGE_BYTES = 16 << 10;

    /** Other pools do not announce their releases, so values that wait for them are tried again after this time. */
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final HeapPool memory;
    private final Timers timers;

    @GuardedBy("this")
    private final Set<Runnable> waiting = new LinkedHashSet<>();

    @GuardedBy("this")
    private boolean retryScheduled;

    /** Whether other pools have kept a value out since the last retry. */
    @GuardedBy("this")
    private boolean sharedLimitReached;

    public GraphMemory(Timers timers) {
        this(HeapShare.ENVOY_RESOURCES.bytes(), timers);
    }

    GraphMemory(long limit, Timers timers) {
        this.timers = timers;
        this.memory = HeapPool.of(HeapShare.ENVOY_RESOURCES, limit);
    }

    /** Replaces a value's size, unless it grows and does not fit. */
    synchronized boolean resize(long from, long to) {
        if (to <= from) {
            memory.release(from - to);
            return true;
        }
        if (memory.reserved() + to - from > limitFor(to)) {
            return false;
        }
        boolean reserved = memory.tryReserve(to - from, to);
        sharedLimitReached |= !reserved;
        return reserved;
    }

    /** Returns whether a value would fit, after other values have taken {@code claimed} bytes. */
    synchronized boolean fits(long size, long claimed) {
        long total = memory.reserved() + claimed + size;
        if (total > limitFor(size)) {
            return false;
        }
        boolean fits = total <= memory.allowance();
        sharedLimitReached |= !fits;
        return fits;
    }

    private long limitFor(long size) {
        return size < LARGE_BYTES ? memory.limit() : memory.limit() / 4 * 3;
    }

    String error() {
        return "the Envoy resources of this agent's proxies exceed the limit of " + memory.describeLimit() + "; "
                + HeapShare.REMEDY;
    }

    /** Runs a callback once, at the next {@link #released}. */
    synchronized void await(Runnable callback) {
        waiting.add(callback);
        if (!retryScheduled && sharedLimitReached) {
            retryScheduled = true;
            timers.schedule(RETRY, this::retry);
        }
    }

    private void retry() {
        synchronized (this) {
            retryScheduled = false;
            sharedLimitReached = false;
        }
        released();
    }

    void released() {
        List<Runnable> callbacks;
        synchronized (this) {
            callbacks = List.copyOf(waiting);
            waiting.clear();
        }
        callbacks.forEach(Runnable::run);
    }
}
