package dev.praetor.server.watch;

import dev.praetor.base.memory.HeapShare;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The views that nobody waits on but that are kept for plain reads, a bounded number. The oldest goes first, but one
 * that was read since it was last looked at gets another round. Views of long questions are not kept: they take memory,
 * and few ask them twice. Guarded by its own lock; views are released without it.
 */
final class IdleViews {

    /** Characters of the question, names and filter together. */
    private static final int LONGEST_QUESTION = 4096;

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

    /** Keeps a view; without effect on one that is kept already. */
    void keep(View<?, ?> view) {
        if (view.kept) {
            return;
        }
        if (view.questionLength() > LONGEST_QUESTION) {
            view.releaseWhenUnused();
            return;
        }
        long size = view.retainedBytes();
        List<View<?, ?>> dropped = new ArrayList<>(0);
        synchronized (this) {
            if (view.kept) {
                return;
            }
            view.kept = true;
            queue.add(view);
            view.keptBytes = size;
            bytes += size;
            while (queue.size() > capacity || bytes > MAX_BYTES) {
                View<?, ?> oldest = queue.remove();
                if (oldest.read && oldest != view) {
                    oldest.read = false;
                    queue.add(oldest);
                } else {
                    oldest.kept = false;
                    bytes -= oldest.keptBytes;
                    dropped.add(oldest);
                }
            }
        }
        dropped.forEach(View::releaseWhenUnused);
    }

    /** Drops every view that was not read since the last sweep. */
    void sweep() {
        List<View<?, ?>> dropped = new ArrayList<>();
        synchronized (this) {
            queue.removeIf(view -> {
                if (view.read) {
                    view.read = false;
                    return false;
                }
                view.kept = false;
                bytes -= view.keptBytes;
                dropped.add(view);
                return true;
            });
        }
        dropped.forEach(View::releaseWhenUnused);
    }
}
