package dev.praetor.state.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import org.jspecify.annotations.Nullable;

/** Reads a config entry, or null. As in Consul, the index is that of the table. */
public record GetConfigEntry(Scope scope, String kind, String name) implements EntryQuery<@Nullable ConfigEntry> {

    /** Reads the local scope. */
    public GetConfigEntry(String kind, String name) {
        this(Scope.LOCAL, kind, name);
    }

    @Override
    public Indexed<@Nullable ConfigEntry> run(StateSnapshot snapshot) {
        TableVersion<ConfigEntry> entries = snapshot.table(ConfigTables.ENTRIES);
        ConfigEntry entry = entries.rows().get(ConfigTables.key(scope, kind, name));
        return entry == null ? snapshot.absent(sharedIndex(snapshot)) : snapshot.indexed(sharedIndex(snapshot), entry);
    }

    @Override
    public Interest interest() {
        return new Interest.Entry(scope, kind, name);
    }
}
