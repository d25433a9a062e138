package dev.praetor.server.watch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Bounds the total size of all encoded results. Eviction is second-chance FIFO, so that reads need no lock here.
 * Guarded by its own lock.
 */
final class EncodingCache {

    private final long capacity;
    private final ArrayDeque<SharedEncodings.Encoded> queue = new ArrayDeque<>();
    private long bytes;
    private int forgotten;

    EncodingCache(long capacity) {
        this.capacity = capacity;
    }

    synchronized long bytes() {
        return bytes;
    }

    synchronized void keep(SharedEncodings.Encoded form) {
        form.queued = true;
        queue.add(form);
        bytes += form.bytes.length;
    }

    /**
     * Stops counting an encoding of an outdated result. It is removed from the queue lazily, when eviction reaches it
     * or half of the queue is outdated.
     */
    synchronized void forget(SharedEncodings.Encoded form) {
        if (!form.queued) {
            return;
        }
        form.queued = false;
        bytes -= form.bytes.length;
        forgotten++;
        if (forgotten > queue.size() / 2) {
            queue.removeIf(each -> !each.queued);
            forgotten = 0;
        }
    }

    /** Evicts encodings until the rest fit. Must be called with no lock held. */
    void trim() {
        List<SharedEncodings.Encoded> dropped = new ArrayList<>(0);
        synchronized (this) {
            while (bytes > capacity) {
                SharedEncodings.Encoded oldest = queue.poll();
                if (oldest == null) {
                    break;
                }
                if (!oldest.queued) {
                    forgotten--;
                } else if (oldest.used) {
                    oldest.used = false;
                    queue.add(oldest);
                } else {
                    oldest.queued = false;
                    bytes -= oldest.bytes.length;
                    dropped.add(oldest);
                }
            }
        }
        for (SharedEncodings.Encoded each : dropped) {
            each.owner.drop(each);
        }
    }
}
