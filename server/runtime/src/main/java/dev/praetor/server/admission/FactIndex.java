package dev.praetor.server.admission;

import dev.praetor.state.precondition.Fact;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the owners of contradicting facts, in time that does not depend on the agreeing ones. Not thread-safe. */
final class FactIndex<T> {

    private final Map<Fact.Topic, Map<Fact, SequencedSet<T>>> topics = new HashMap<>();

    void add(Collection<Fact> facts, T owner) {
        for (Fact fact : facts) {
            topics.computeIfAbsent(fact.topic(), _ -> new LinkedHashMap<>(2))
                    .computeIfAbsent(fact, _ -> new LinkedHashSet<>(2))
                    .add(owner);
        }
    }

    void remove(Collection<Fact> facts, T owner) {
        for (Fact fact : facts) {
            topics.computeIfPresent(fact.topic(), (_, values) -> {
                values.computeIfPresent(fact, (_, owners) -> owners.remove(owner) && owners.isEmpty() ? null : owners);
                return values.isEmpty() ? null : values;
            });
        }
    }

    boolean isEmpty() {
        return topics.isEmpty();
    }

    /** Returns an eligible owner of a fact that contradicts one of these, preferring recent owners; or null. */
    @Nullable
    T findContradiction(Collection<Fact> facts, Predicate<T> eligible) {
        for (Fact fact : facts) {
            for (Map.Entry<Fact, SequencedSet<T>> other :
                    topics.getOrDefault(fact.topic(), Map.of()).entrySet()) {
                T owner = fact.contradicts(other.getKey()) ? last(other.getValue(), eligible) : null;
                if (owner != null) {
                    return owner;
                }
            }
        }
        return null;
    }

    private @Nullable T last(SequencedSet<T> owners, Predicate<T> eligible) {
        for (T owner : owners.reversed()) {
            if (eligible.test(owner)) {
                return owner;
            }
        }
        return null;
    }
}
