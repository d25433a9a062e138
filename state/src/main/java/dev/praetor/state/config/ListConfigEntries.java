package dev.praetor.state.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Interest;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.TableVersion;
import java.util.List;

/**
 * Lists the config entries of a kind, sorted by name.
 *
 * @param kind empty for all kinds
 */
public record ListConfigEntries(String kind) implements Query<List<ConfigEntry>> {

    @Override
    public Indexed<List<ConfigEntry>> run(StateSnapshot snapshot) {
        TableVersion<ConfigEntry> entries = snapshot.table(ConfigTables.ENTRIES);
        return snapshot.indexed(
                entries.lastChange(),
                entries.rows().prefix(ConfigTables.kind(kind)).toList());
    }

    @Override
    public Interest interest() {
        return new Interest.Table(ConfigTables.ENTRIES.name());
    }
}
