package dev.praetor.state.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Interest;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/** Lists the config entries of several kinds, sorted by kind and name. */
public record ListEntriesOfKinds(SortedSet<String> kinds) implements Query<List<ConfigEntry>> {

    @Override
    public Indexed<List<ConfigEntry>> run(StateSnapshot snapshot) {
        TableVersion<ConfigEntry> entries = snapshot.table(ConfigTables.ENTRIES);
        List<ConfigEntry> found = new ArrayList<>();
        for (String kind : kinds) {
            if (!kind.isEmpty()) {
                found.addAll(entries.rows().prefix(ConfigTables.kind(kind)).toList());
            }
        }
        return snapshot.indexed(entries.lastChange(), List.copyOf(found));
    }

    @Override
    public Interest interest() {
        return new Interest.Table(ConfigTables.ENTRIES.name());
    }
}
