package dev.praetor.state.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Looks up local config entries, on a snapshot or within a transaction. */
public final class FindEntries {

    private FindEntries() {}

    /** Returns the entry with a kind and a case-insensitive name, or null. */
    public static @Nullable ConfigEntry get(StateReader state, String kind, String name) {
        return state.table(ConfigTables.ENTRIES).rows().get(ConfigTables.key(Scope.LOCAL, kind, name));
    }

    /** Returns the entries of a kind, sorted by name. */
    public static List<ConfigEntry> ofKind(StateReader state, String kind) {
        return state.table(ConfigTables.ENTRIES)
                .rows()
                .prefix(ConfigTables.kind(Scope.LOCAL, kind))
                .toList();
    }
}
