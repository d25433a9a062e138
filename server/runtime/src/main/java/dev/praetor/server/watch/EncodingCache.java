package dev.praetor.server.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapLedger;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Bounds the total size of all encoded results. Eviction is second-chance FIFO, so that reads need no lock here.
 * Thread-safe.
 */
final class EncodingCache {

    private final HeapPool memory;

    @GuardedBy("this")
    private final ArrayDeque<SharedEncodings.Encoded> queue = new ArrayDeque<>();

    @GuardedBy("this")
    private int outdatedCount;

    EncodingCache(long capacity, HeapLedger heap) {
        this.memory = new HeapPool(heap, HeapShare.ENCODED_RESULTS, capacity, this::trim);
    }

    long bytes() {
        return memory.reserved();
    }

    synchronized void add(SharedEncodings.Encoded encoding) {
        encoding.queued = true;
        queue.add(encoding);
        memory.add(encoding.bytes.length);
    }

    /**
     * Stops counting an encoding of an outdated result. It is removed from the queue lazily, when eviction reaches it
     * or half of the queue is outdated.
     */
    synchronized void forget(SharedEncodings.Encoded encoding) {
        if (!encoding.queued) {
            return;
        }
        encoding.queued = false;
        memory.release(encoding.bytes.length);
        outdatedCount++;
        if (outdatedCount > queue.size() / 2) {
            queue.removeIf(each -> !each.queued);
            outdatedCount = 0;
        }
    }

    /** Evicts encodings until the rest fit. Must be called with no lock held. */
    void trim() {
        List<SharedEncodings.Encoded> evicted = new ArrayList<>(0);
        synchronized (this) {
            while (memory.reserved() > memory.allowance()) {
                SharedEncodings.Encoded oldest = queue.poll();
                if (oldest == null) {
                    break;
                }
                if (!oldest.queued) {
                    outdatedCount--;
                } else if (oldest.used) {
                    oldest.used = false;
                    queue.add(oldest);
                } else {
                    oldest.queued = false;
                    memory.release(oldest.bytes.length);
                    evicted.add(oldest);
                }
            }
        }
        for (SharedEncodings.Encoded each : evicted) {
            each.owner.drop(each);
        }
    }
}
