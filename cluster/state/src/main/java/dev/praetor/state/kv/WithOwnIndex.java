package dev.praetor.state.kv;

import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.upgrade.ReplayRule;
import org.jspecify.annotations.Nullable;

/** Runs a query without the floors, as Consul's clients expect (docs/internals/key-indexes.md#the-rule). */
public record WithOwnIndex<T extends @Nullable Object>(KeyQuery<T> query) implements Query<T> {

    /**
     * Returns the query to run for a request. The choice is not part of {@link #run}, because a cached result would then
     * keep its old index after the cluster version is stored.
     */
    public static <T extends @Nullable Object> Query<T> ifSafe(
            KeyQuery<T> query, StateSnapshot state, QueryOptions options) {
        if (options.at() != null) {
            return query;
        }
        @Unsigned long known = options.minQueryIndex();
        boolean knowsRestoredVersion = known > 0 && known < state.floor() && known == query.ownIndex(state);
        return knowsRestoredVersion || ReplayRule.KEY_INDEXES.appliesTo(state) ? new WithOwnIndex<>(query) : query;
    }

    @Override
    public Indexed<T> run(StateSnapshot snapshot) {
        Indexed<T> result = query.run(snapshot);
        @Unsigned long own = query.ownIndex(snapshot);
        return own == 0 ? result : new Indexed<>(own, result.value());
    }

    @Override
    public Interest interest() {
        return query.interest();
    }
}
