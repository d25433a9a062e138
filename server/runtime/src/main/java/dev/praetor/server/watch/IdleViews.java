package dev.praetor.server.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapLedger;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A bounded cache of views that have no waiters but are kept for non-blocking reads. Eviction is second-chance FIFO.
 * Views of long queries are not cached, because they use memory and are rarely repeated. Thread-safe. The lock is not
 * held while releasing views.
 */
final class IdleViews {

    /** The combined length of the query, names and filter, in characters. */
    private static final int MAX_QUERY_LENGTH = 4096;

    /** Each view holds a result and an authorizer, which differs for each version of a policy. */
    private final HeapPool memory;

    private final int capacity;

    @GuardedBy("this")
    private final ArrayDeque<View<?, ?>> queue = new ArrayDeque<>();

    IdleViews(int capacity, HeapLedger heap) {
        this.capacity = capacity;
        this.memory = new HeapPool(heap, HeapShare.IDLE_VIEWS, HeapShare.IDLE_VIEWS.bytes(), () -> trim(null));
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
        synchronized (this) {
            if (view.cached) {
                return;
            }
            view.cached = true;
            queue.add(view);
            view.cachedBytes = size;
            memory.add(size);
        }
        trim(view);
    }

    /** Evicts views until the rest fit. The view that was just added gets no second chance. */
    private void trim(@Nullable View<?, ?> added) {
        List<View<?, ?>> evicted = new ArrayList<>(0);
        synchronized (this) {
            while (queue.size() > capacity || memory.reserved() > memory.allowance()) {
                View<?, ?> oldest = queue.remove();
                if (oldest.read && oldest != added) {
                    oldest.read = false;
                    queue.add(oldest);
                } else {
                    oldest.cached = false;
                    memory.release(oldest.cachedBytes);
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
                memory.release(view.cachedBytes);
                evicted.add(view);
                return true;
            });
        }
        evicted.forEach(View::releaseWhenUnused);
    }
}
