package dev.praetor.server.watch;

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

    /** Each view holds an authorizer, which is large for a large policy and differs for each version of it. */
    private static final long MAX_PERMISSION_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private final int capacity;
    private long permissionBytes;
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
        List<View<?, ?>> dropped = new ArrayList<>(0);
        synchronized (this) {
            if (view.kept) {
                return;
            }
            view.kept = true;
            queue.add(view);
            permissionBytes += view.permissionBytes();
            while (queue.size() > capacity || permissionBytes > MAX_PERMISSION_BYTES) {
                View<?, ?> oldest = queue.remove();
                if (oldest.read && oldest != view) {
                    oldest.read = false;
                    queue.add(oldest);
                } else {
                    oldest.kept = false;
                    permissionBytes -= oldest.permissionBytes();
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
                permissionBytes -= view.permissionBytes();
                dropped.add(view);
                return true;
            });
        }
        dropped.forEach(View::releaseWhenUnused);
    }
}
