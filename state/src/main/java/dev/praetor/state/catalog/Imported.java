package dev.praetor.state.catalog;

import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Interest;
import dev.praetor.state.interest.Query;

/** A catalog query over the data imported from a peer. Peering is not supported, so the result is that of an empty catalog. */
public record Imported<T>(Query<T> query) implements Query<T> {

    private static final StateSnapshot EMPTY = StateSnapshot.empty();

    @Override
    public Indexed<T> run(StateSnapshot snapshot) {
        return snapshot.indexed(0, query.run(EMPTY).value());
    }

    @Override
    public Interest interest() {
        return query.interest();
    }
}
