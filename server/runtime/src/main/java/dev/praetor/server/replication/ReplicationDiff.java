package dev.praetor.server.replication;

import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The changes that bring a replica in line with the primary (semantics.md 11.12).
 *
 * @param removed the sorted keys of objects that exist only in the replica
 * @param written the sorted keys of objects that are missing or different in the replica
 */
public record ReplicationDiff(List<String> removed, List<String> written) {

    /**
     * Compares the objects of two datacenters, given in any order. Keys must be unique on each side.
     *
     * @param since the primary's index up to which the replica is known to match; 0 if unknown. It only decides
     *     about objects without a hash
     */
    public static ReplicationDiff of(List<Entry> original, List<Entry> replica, @Unsigned long since) {
        List<Entry> remote = sorted(original);
        List<Entry> local = sorted(replica);
        List<String> removed = new ArrayList<>();
        List<String> written = new ArrayList<>();
        int next = 0;
        for (Entry entry : remote) {
            while (next < local.size() && local.get(next).key().compareTo(entry.key()) < 0) {
                removed.add(local.get(next++).key());
            }
            boolean inBoth = next < local.size() && local.get(next).key().equals(entry.key());
            if (!inBoth || isChanged(entry, local.get(next), since)) {
                written.add(entry.key());
            }
            next += inBoth ? 1 : 0;
        }
        local.subList(next, local.size()).forEach(entry -> removed.add(entry.key()));
        return new ReplicationDiff(removed, written);
    }

    private static List<Entry> sorted(List<Entry> entries) {
        return entries.stream().sorted(Comparator.comparing(Entry::key)).toList();
    }

    /**
     * Compares by content if the listing has it, which also repairs a replica that has diverged; otherwise by index.
     */
    private static boolean isChanged(Entry original, Entry replica, @Unsigned long since) {
        return original.content() == null
                ? Long.compareUnsigned(original.index(), since) > 0
                : !Objects.equals(original.content(), replica.content());
    }
}
