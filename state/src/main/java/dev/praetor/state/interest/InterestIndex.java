package dev.praetor.state.interest;

import dev.praetor.base.Bytes;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.tree.ArtEditor;
import dev.praetor.state.tree.ArtTree;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Indexes subscriptions by interest. The cost of matching a change set depends on the rows touched and the
 * subscriptions found, not on the number registered.
 *
 * <p>Thread-safe. The only foreign code that runs under its lock is the subscriptions' {@code equals} and
 * {@code hashCode}. A caller that registers first and then evaluates on a fresh snapshot misses no change.
 */
public final class InterestIndex<S> {

    private final Map<Interest, Set<S>> exact = new HashMap<>();
    private final ArtEditor<Set<S>> prefixes = ArtTree.<Set<S>>empty().edit();

    /** Registers a subscription. Idempotent. */
    public synchronized void add(Interest interest, S subscription) {
        switch (interest) {
            case Interest.AnyOf any -> {
                for (Interest part : any.parts()) {
                    add(part, subscription);
                }
            }
            case Interest.Prefix prefix -> {
                Set<S> present = prefixes.get(prefix.prefix().array());
                if (present == null) {
                    present = new HashSet<>();
                    prefixes.put(prefix.prefix().array(), present);
                }
                present.add(subscription);
            }
            default -> exact.computeIfAbsent(interest, any -> new HashSet<>()).add(subscription);
        }
    }

    /** Removes a subscription if it is registered. */
    public synchronized void remove(Interest interest, S subscription) {
        switch (interest) {
            case Interest.AnyOf any -> {
                for (Interest part : any.parts()) {
                    remove(part, subscription);
                }
            }
            case Interest.Prefix prefix -> removePrefix(prefix.prefix(), subscription);
            default -> {
                Set<S> present = exact.get(interest);
                if (present != null && present.remove(subscription) && present.isEmpty()) {
                    exact.remove(interest);
                }
            }
        }
    }

    private void removePrefix(Bytes prefix, S subscription) {
        Set<S> present = prefixes.get(prefix.array());
        if (present != null && present.remove(subscription) && present.isEmpty()) {
            prefixes.remove(prefix.array());
        }
    }

    /** The subscriptions that a change set touches, each once. */
    public synchronized Set<S> touchedBy(ChangeSet changes) {
        Set<S> touched = new LinkedHashSet<>();
        if (exact.isEmpty() && prefixes.size() == 0) {
            return touched;
        }
        Touched.forEach(changes, interest -> {
            Set<S> subscriptions = exact.get(interest);
            if (subscriptions != null) {
                touched.addAll(subscriptions);
            }
            if (interest instanceof Interest.Key key) {
                prefixes.forEachPrefixOf(key.key().array(), touched::addAll);
            }
        });
        return touched;
    }

    /** Returns all subscriptions, for evaluation after the whole state is replaced. */
    public synchronized Set<S> all() {
        Set<S> all = new LinkedHashSet<>();
        exact.values().forEach(all::addAll);
        List<Set<S>> byPrefix = prefixes.prefix(new byte[0]).toList();
        byPrefix.forEach(all::addAll);
        return all;
    }
}
