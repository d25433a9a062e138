package dev.praetor.state.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Interest;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.TableVersion;
import org.jspecify.annotations.Nullable;

/** Reads a config entry, or null. As in Consul, the index is that of the table. */
public record GetConfigEntry(String kind, String name) implements Query<@Nullable ConfigEntry> {

    @Override
    public Indexed<@Nullable ConfigEntry> run(StateSnapshot snapshot) {
        TableVersion<ConfigEntry> entries = snapshot.table(ConfigTables.ENTRIES);
        ConfigEntry entry = entries.rows().get(ConfigTables.key(kind, name));
        return entry == null ? snapshot.absent(entries.lastChange()) : snapshot.indexed(entries.lastChange(), entry);
    }

    @Override
    public Interest interest() {
        return new Interest.Table(ConfigTables.ENTRIES.name());
    }
}
