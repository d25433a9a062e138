package dev.praetor.state.config;

import dev.praetor.model.config.ConfigEntrySnapshotFormat;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import java.util.function.Consumer;

/** The config entry table, keyed by kind and case-insensitive name. */
public final class ConfigTables {

    public static final Table<ConfigEntry> ENTRIES = new Table<ConfigEntry>(
                    21,
                    "config-entries",
                    ClusterVersion.BASELINE,
                    RowCodec.of(ConfigEntrySnapshotFormat::write, ConfigEntrySnapshotFormat::read),
                    entry -> key(Scope.LOCAL, entry.kind(), entry.name()),
                    entry -> entry.raftIndex().modifyIndex())
            .withInterests(ConfigTables::interests);

    private ConfigTables() {}

    /** Returns a lookup of the local entries. */
    public static EntryLookup lookup(StateReader state) {
        return (kind, name) -> state.table(ENTRIES).rows().get(key(Scope.LOCAL, kind, name));
    }

    public static byte[] key(Scope scope, String kind, String name) {
        return new KeyBuilder(scope).text(kind).name(name).build();
    }

    /** Returns the key prefix of a kind, or of all kinds if it is empty. */
    static byte[] kind(Scope scope, String kind) {
        return kind.isEmpty()
                ? scope.prefix()
                : new KeyBuilder(scope).text(kind).build();
    }

    private static void interests(Change<ConfigEntry> change, Consumer<Interest> visitor) {
        ConfigEntry entry = change.row();
        visitor.accept(new Interest.EntryKind(Scope.LOCAL, entry.kind()));
        visitor.accept(new Interest.Entry(Scope.LOCAL, entry.kind(), entry.name()));
    }
}
