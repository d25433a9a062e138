package dev.praetor.server.watch;

import dev.praetor.base.memory.HeapShare;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A bounded cache of views that have no waiters but are kept for non-blocking reads. Eviction is second-chance FIFO.
 * Views of long queries are not cached, because they use memory and are rarely repeated. Guarded by its own lock, which
 * is not held while releasing views.
 */
final class IdleViews {

    /** The combined length of the query, names and filter, in characters. */
    private static final int MAX_QUERY_LENGTH = 4096;

    /** Each view holds a result and an authorizer, which differs for each version of a policy. */
    private static final long MAX_BYTES = HeapShare.of(8);

    private final int capacity;
    private long bytes;
    private final ArrayDeque<View<?, ?>> queue = new ArrayDeque<>();

    IdleViews(int capacity) {
        this.capacity = capacity;
    }

    synchronized int size() {
        return queue.size();
    }

    /** Caches a view unless it is already cached. */
    void add(View<?, ?> view) {
        if (view.cached) {
            return;
        }
        if (view.queryLength() > MAX_QUERY_LENGTH) {
            view.releaseWhenUnused();
            return;
        }
        long size = view.retainedBytes();
        List<View<?, ?>> evicted = new ArrayList<>(0);
        synchronized (this) {
            if (view.cached) {
                return;
            }
            view.cached = true;
            queue.add(view);
            view.cachedBytes = size;
            bytes += size;
            while (queue.size() > capacity || bytes > MAX_BYTES) {
                View<?, ?> oldest = queue.remove();
                if (oldest.read && oldest != view) {
                    oldest.read = false;
                    queue.add(oldest);
                } else {
                    oldest.cached = false;
                    bytes -= oldest.cachedBytes;
                    evicted.add(oldest);
                }
            }
        }
        evicted.forEach(View::releaseWhenUnused);
    }

    /** Drops every view that was not read since the last sweep. */
    void sweep() {
        List<View<?, ?>> evicted = new ArrayList<>();
        synchronized (this) {
            queue.removeIf(view -> {
                if (view.read) {
                    view.read = false;
                    return false;
                }
                view.cached = false;
                bytes -= view.cachedBytes;
                evicted.add(view);
                return true;
            });
        }
        evicted.forEach(View::releaseWhenUnused);
    }
}
