package dev.praetor.state.config;

import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.Intentions;
import java.lang.ref.WeakReference;
import java.util.AbstractList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The intentions with a wildcard destination. The result of every watched service includes them, so they are created
 * and sorted once per version of their entry. Thread-safe.
 */
public final class WildcardIntentions {

    private static final Version NONE = new Version(null, List.of());

    /** Lives as long as a result refers to it. */
    private volatile WeakReference<Version> latest = new WeakReference<>(NONE);

    @SuppressWarnings("ReferenceEquality") // Stored entries are immutable, and comparing them takes linear time.
    Version of(@Nullable ServiceIntentionsConfigEntry entry) {
        if (entry == null) {
            return NONE;
        }
        Version known = latest.get();
        if (known == null || known.entry != entry) {
            known = new Version(
                    entry,
                    Intentions.of(entry).stream().sorted(Intentions.ORDER).toList());
            latest = new WeakReference<>(known);
        }
        return known;
    }

    record Version(@Nullable ServiceIntentionsConfigEntry entry, List<Intention> sorted) {

        /** Returns an immutable view of a service's intentions followed by these, which have a lower precedence. */
        List<Intention> after(List<Intention> own) {
            return new AbstractList<>() {
                @Override
                public Intention get(int index) {
                    return index < own.size() ? own.get(index) : sorted.get(index - own.size());
                }

                @Override
                public int size() {
                    return own.size() + sorted.size();
                }
            };
        }
    }
}
