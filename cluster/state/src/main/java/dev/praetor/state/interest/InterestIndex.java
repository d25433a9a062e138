package dev.praetor.state.interest;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.tree.ArtEditor;
import dev.praetor.state.tree.ArtTree;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Indexes subscriptions by interest. The cost of matching a change set depends on the rows touched and the
 * subscriptions found, not on the number registered.
 *
 * <p>Thread-safe. The only foreign code that runs under its lock is the subscriptions' {@code equals} and
 * {@code hashCode}. A caller that registers first and then evaluates on a fresh snapshot misses no change.
 */
public final class InterestIndex<S> {

    @GuardedBy("this")
    private final Map<Interest, Set<S>> exact = new HashMap<>();

    @GuardedBy("this")
    private final Map<Scope, ArtEditor<Set<S>>> prefixesByScope = new HashMap<>();

    /** Registers a subscription. Idempotent. */
    public synchronized void add(Interest interest, S subscription) {
        switch (interest) {
            case Interest.AnyOf any -> {
                for (Interest part : any.parts()) {
                    add(part, subscription);
                }
            }
            case Interest.Prefix prefix -> {
                ArtEditor<Set<S>> prefixes = prefixesByScope.computeIfAbsent(
                        prefix.scope(), _ -> ArtTree.<Set<S>>empty().edit());
                Set<S> registered = prefixes.get(prefix.prefix().array());
                if (registered == null) {
                    registered = new HashSet<>();
                    prefixes.put(prefix.prefix().array(), registered);
                }
                registered.add(subscription);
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
            case Interest.Prefix prefix -> removePrefix(prefix, subscription);
            default -> {
                Set<S> registered = exact.get(interest);
                if (registered != null && registered.remove(subscription) && registered.isEmpty()) {
                    exact.remove(interest);
                }
            }
        }
    }

    @GuardedBy("this")
    private void removePrefix(Interest.Prefix interest, S subscription) {
        ArtEditor<Set<S>> prefixes = prefixesByScope.get(interest.scope());
        if (prefixes == null) {
            return;
        }
        Set<S> registered = prefixes.get(interest.prefix().array());
        if (registered != null && registered.remove(subscription) && registered.isEmpty()) {
            prefixes.remove(interest.prefix().array());
            if (prefixes.size() == 0) {
                prefixesByScope.remove(interest.scope());
            }
        }
    }

    /** Atomically moves a subscription from one interest to another, which may overlap with it. */
    public synchronized void replace(Interest before, Interest after, S subscription) {
        remove(before, subscription);
        add(after, subscription);
    }

    /** Returns the subscriptions that a change set touches, each once. */
    @SuppressWarnings("GuardedBy") // the collector runs within this call
    public synchronized Set<S> touchedBy(ChangeSet changes) {
        Set<S> touched = new LinkedHashSet<>();
        if (exact.isEmpty() && prefixesByScope.isEmpty()) {
            return touched;
        }
        Consumer<Interest> collector = interest -> collect(interest, touched);
        for (Change<?> change : changes.changes()) {
            change.forEachInterest(collector);
        }
        return touched;
    }

    @GuardedBy("this")
    private void collect(Interest interest, Set<S> touched) {
        Set<S> subscriptions = exact.get(interest);
        if (subscriptions != null) {
            touched.addAll(subscriptions);
        }
        if (interest instanceof Interest.Key key) {
            ArtEditor<Set<S>> prefixes = prefixesByScope.get(key.scope());
            if (prefixes != null) {
                prefixes.forEachPrefixOf(key.key().array(), touched::addAll);
            }
        }
    }

    /** Returns all subscriptions. Tests use it to find leaks. */
    public synchronized Set<S> all() {
        Set<S> all = new LinkedHashSet<>();
        exact.values().forEach(all::addAll);
        for (ArtEditor<Set<S>> prefixes : prefixesByScope.values()) {
            prefixes.prefix(new byte[0]).toList().forEach(all::addAll);
        }
        return all;
    }
}
