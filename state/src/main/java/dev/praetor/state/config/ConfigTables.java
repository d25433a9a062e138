package dev.praetor.state.config;

import dev.praetor.model.config.ConfigEntrySnapshotFormat;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.feature.Feature;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.Table;

/** The config entry table, keyed by kind and case-insensitive name. */
public final class ConfigTables {

    public static final Table<ConfigEntry> ENTRIES = new Table<>(
            21,
            "config-entries",
            Feature.BASELINE,
            RowCodec.of(ConfigEntrySnapshotFormat::write, ConfigEntrySnapshotFormat::read),
            entry -> key(entry.kind(), entry.name()),
            entry -> entry.raftIndex().modifyIndex());

    private ConfigTables() {}

    static byte[] key(String kind, String name) {
        return new KeyBuilder().text(kind).name(name).build();
    }

    /** Returns the key prefix of a kind, or of all kinds if it is empty. */
    static byte[] kind(String kind) {
        return kind.isEmpty() ? new byte[0] : new KeyBuilder().text(kind).build();
    }
}
