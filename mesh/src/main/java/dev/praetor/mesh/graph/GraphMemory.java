package dev.praetor.mesh.graph;

import dev.praetor.base.memory.HeapShare;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Bounds the derived values that an agent's graphs hold together. Large values may use only part of the limit, so that
 * one oversized configuration leaves room for the other proxies. Thread-safe.
 */
public final class GraphMemory {

    private static final int LARGE_BYTES = 16 << 10;

    private final long limit;
    private final Set<Runnable> waiting = new LinkedHashSet<>();
    private long used;

    public GraphMemory() {
        this(HeapShare.of(3));
    }

    GraphMemory(long limit) {
        this.limit = limit;
    }

    /** Replaces a value's size, unless it grows and does not fit. */
    synchronized boolean resize(long from, long to) {
        if (to > from && to - from > available(to)) {
            return false;
        }
        used += to - from;
        return true;
    }

    /** Returns the bytes that are left for values of a size. */
    synchronized long available(long size) {
        return (size < LARGE_BYTES ? limit : limit / 4 * 3) - used;
    }

    String error() {
        return "the Envoy resources of this agent's proxies exceed the limit of " + limit + " bytes; "
                + HeapShare.REMEDY;
    }

    /** Runs a callback once, at the next {@link #released}. */
    synchronized void await(Runnable callback) {
        waiting.add(callback);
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
