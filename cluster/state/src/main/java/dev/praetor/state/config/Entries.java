package dev.praetor.state.config;

import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A view of the config entries with one pending write or delete applied. */
final class Entries implements EntryLookup {

    private final StateReader state;
    private final ConfigEntry changed;
    private final boolean removed;

    /**
     * @param removed whether the change is a delete
     */
    Entries(StateReader state, ConfigEntry changed, boolean removed) {
        this.state = state;
        this.changed = changed;
        this.removed = removed;
    }

    @Override
    public @Nullable ConfigEntry find(String kind, String name) {
        return get(ConfigEntry.class, kind, name);
    }

    /** An entry; {@code null} when there is none of that type and name. */
    <E extends ConfigEntry> @Nullable E get(Class<E> type, String kind, String name) {
        ConfigEntry entry = state.table(ConfigTables.ENTRIES).rows().get(ConfigTables.key(Scope.LOCAL, kind, name));
        if (isChanged(kind, name)) {
            entry = removed ? null : changed;
        }
        return type.isInstance(entry) ? type.cast(entry) : null;
    }

    /** All entries of a type. */
    <E extends ConfigEntry> List<E> all(Class<E> type, String kind) {
        List<E> all = new ArrayList<>();
        for (ConfigEntry entry : state.table(ConfigTables.ENTRIES)
                .rows()
                .prefix(ConfigTables.kind(Scope.LOCAL, kind))
                .toList()) {
            if (type.isInstance(entry) && !isChanged(kind, entry.name())) {
                all.add(type.cast(entry));
            }
        }
        if (!removed && type.isInstance(changed)) {
            all.add(type.cast(changed));
        }
        return all;
    }

    /** Whether the changed entry is one that sets protocols. */
    boolean changesDefaults() {
        return changed instanceof ServiceConfigEntry || changed instanceof ProxyConfigEntry;
    }

    private boolean isChanged(String kind, String name) {
        return changed.kind().equals(kind) && changed.name().equalsIgnoreCase(name);
    }
}
