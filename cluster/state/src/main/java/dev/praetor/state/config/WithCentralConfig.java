package dev.praetor.state.config;

import dev.praetor.model.central.CentralMerge;
import dev.praetor.model.config.RecordingLookup;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import java.util.Objects;

/**
 * Merges the central configuration into the proxies and gateways that a catalog query returns.
 *
 * @param merge one of the constants of {@link CentralMerge}
 */
public record WithCentralConfig<T>(Query<T> catalog, CentralMerge<T> merge) implements EntryQuery<Tracked<T>> {

    @Override
    public Indexed<Tracked<T>> run(StateSnapshot snapshot) {
        Indexed<T> found = catalog.run(snapshot);
        RecordingLookup entries = new RecordingLookup(ConfigTables.lookup(snapshot));
        Interest rows = Objects.requireNonNullElse(catalog.interestOf(found.value()), catalog.interest());
        return snapshot.indexed(
                Math.max(found.index(), sharedIndex(snapshot)),
                Tracked.of(merge.apply(entries, found.value()), entries, rows));
    }

    @Override
    public Interest interest() {
        return catalog.interest();
    }

    @Override
    public Interest interestOf(Tracked<T> result) {
        return result.interest();
    }
}
