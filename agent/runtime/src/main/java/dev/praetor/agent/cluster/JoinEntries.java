package dev.praetor.agent.cluster;

import dev.praetor.agent.cluster.ServerAddresses.Resolved;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The entries that an agent without gossip was asked to join, with their latest addresses. A name's new addresses replace
 * its old ones, because a cloud load balancer changes them routinely. All methods block. Not thread-safe.
 */
final class JoinEntries {

    /** Cloud auto-join finds new entries whenever servers are replaced, so the oldest are dropped. */
    static final int MAX_ENTRIES = 64;

    private final Function<List<String>, Resolved> resolver;
    private final BiConsumer<List<InetSocketAddress>, List<InetSocketAddress>> onChange;
    private final SequencedMap<String, List<InetSocketAddress>> entries = new LinkedHashMap<>();

    /** @param onChange gets the addresses that no entry has any more, and those that were just found */
    JoinEntries(
            Function<List<String>, Resolved> resolver,
            BiConsumer<List<InetSocketAddress>, List<InetSocketAddress>> onChange) {
        this.resolver = resolver;
        this.onChange = onChange;
    }

    /**
     * Adds entries, or resolves them again. A name that cannot be resolved keeps its addresses.
     *
     * @param whenFound runs before the change is reported, if any entry has an address
     */
    Resolved add(List<String> targets, Runnable whenFound) {
        List<InetSocketAddress> removed = new ArrayList<>(addresses());
        List<InetSocketAddress> found = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        for (String target : targets) {
            Resolved resolved = resolver.apply(List.of(target));
            found.addAll(resolved.addresses());
            errors.addAll(resolved.errors());
            entries.putLast(
                    target,
                    resolved.addresses().isEmpty() ? entries.getOrDefault(target, List.of()) : resolved.addresses());
        }
        while (entries.size() > MAX_ENTRIES) {
            entries.pollFirstEntry();
        }
        removed.removeAll(addresses());
        if (!found.isEmpty()) {
            whenFound.run();
        }
        onChange.accept(removed, found);
        return new Resolved(found, errors);
    }

    /** Resolves every entry again. */
    void refresh() {
        add(List.copyOf(entries.keySet()), () -> {});
    }

    private List<InetSocketAddress> addresses() {
        return entries.values().stream().flatMap(List::stream).toList();
    }
}
