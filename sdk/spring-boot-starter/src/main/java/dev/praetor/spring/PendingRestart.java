package dev.praetor.spring;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The properties that wait for a restart. One that returns to the value in use no longer does. Not thread-safe. */
final class PendingRestart {

    /** @param prefixes the watched prefixes whose changes have affected the property */
    private record Pending(Change.Value inUse, Set<String> prefixes) {}

    private final SortedMap<String, Pending> pending = new TreeMap<>();

    /** Notes a change under some prefixes, of whose properties those in {@code needingRestart} have not taken effect. */
    void update(Change change, Set<String> needingRestart, Collection<String> prefixes) {
        change.differences().forEach((name, difference) -> {
            if (!needingRestart.contains(name)) {
                pending.remove(name);
                return;
            }
            Pending property = pending.computeIfAbsent(name, any -> new Pending(difference.before(), new HashSet<>()));
            property.prefixes().addAll(prefixes);
            if (property.inUse().equals(difference.after())) {
                pending.remove(name);
            }
        });
    }

    List<String> names() {
        return List.copyOf(pending.keySet());
    }

    List<String> names(String prefix) {
        return pending.entrySet().stream()
                .filter(each -> each.getValue().prefixes().contains(prefix))
                .map(each -> each.getKey())
                .toList();
    }
}
