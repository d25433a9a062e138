package dev.praetor.state.catalog;

import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Interest;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.TableVersion;

/** A catalog query over the data imported from a peer. Peering is not supported, so the result is that of an empty catalog. */
public record Imported<T>(Query<T> query) implements Query<T> {

    @Override
    public Indexed<T> run(StateSnapshot snapshot) {
        return snapshot.indexed(
                0,
                query.run(StateSnapshot.of(
                                0,
                                0,
                                0,
                                snapshot.tables().stream()
                                        .<TableVersion<?>>map(table -> TableVersion.empty(table.table()))
                                        .toList()))
                        .value());
    }

    @Override
    public Interest interest() {
        return query.interest();
    }
}
