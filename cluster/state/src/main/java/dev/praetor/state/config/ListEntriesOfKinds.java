package dev.praetor.state.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/** Lists the config entries of several kinds, sorted by kind and name. */
public record ListEntriesOfKinds(Scope scope, SortedSet<String> kinds) implements EntryQuery<List<ConfigEntry>> {

    /** Reads the local scope. */
    public ListEntriesOfKinds(SortedSet<String> kinds) {
        this(Scope.LOCAL, kinds);
    }

    @Override
    public Indexed<List<ConfigEntry>> run(StateSnapshot snapshot) {
        TableVersion<ConfigEntry> entries = snapshot.table(ConfigTables.ENTRIES);
        List<ConfigEntry> found = new ArrayList<>();
        for (String kind : kinds) {
            if (!kind.isEmpty()) {
                found.addAll(
                        entries.rows().prefix(ConfigTables.kind(scope, kind)).toList());
            }
        }
        return snapshot.indexed(sharedIndex(snapshot), List.copyOf(found));
    }

    @Override
    public Interest interest() {
        return new Interest.AnyOf(kinds.stream()
                .<Interest>map(kind -> new Interest.EntryKind(scope, kind))
                .toList());
    }
}
