package dev.praetor.interop.fault.workload;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * The key groups or locks that clients are currently using. A group is replaced after a while, or after several
 * operations with unknown outcomes, because each unknown outcome doubles the checker's work. Thread-safe; guarded by
 * {@code this}.
 */
final class Groups {

    private static final int MAX_UNKNOWN = 5;
    private static final long LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(4);

    private final String prefix;
    private final List<Group> active = new ArrayList<>();
    private final Set<String> all = new LinkedHashSet<>();
    private int created;

    /** A group's name, creation time and number of unknown outcomes. */
    private record Group(String name, long createdNanos, AtomicIntegerArray unknown) {}

    Groups(String prefix, int count) {
        this.prefix = prefix;
        for (int slot = 0; slot < count; slot++) {
            active.add(create());
        }
    }

    private Group create() {
        Group group = new Group(prefix + created++, System.nanoTime(), new AtomicIntegerArray(1));
        all.add(group.name());
        return group;
    }

    int size() {
        return active.size();
    }

    synchronized String at(int slot) {
        Group group = active.get(slot);
        if (System.nanoTime() - group.createdNanos() > LIFETIME_NANOS
                || group.unknown().get(0) >= MAX_UNKNOWN) {
            active.set(slot, create());
        }
        return active.get(slot).name();
    }

    synchronized void recordUnknown(String name) {
        active.stream()
                .filter(group -> group.name().equals(name))
                .forEach(group -> group.unknown().incrementAndGet(0));
    }

    /** Returns the names of all groups, including replaced groups. */
    synchronized List<String> all() {
        return List.copyOf(all);
    }
}
