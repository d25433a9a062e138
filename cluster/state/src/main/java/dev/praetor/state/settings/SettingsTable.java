package dev.praetor.state.settings;

import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.model.settings.StoredSettingsCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.state.system.SystemMetadata;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings that the cluster owns. The table describes the cluster's servers and may hold credentials, so user
 * snapshots omit it. They carry the <em>export</em> instead: a system metadata entry with the settings that a rebuilt
 * cluster needs.
 */
public final class SettingsTable {

    static final byte[] KEY = new KeyBuilder().build();
    static final String EXPORT_KEY = "praetor/settings";

    /** Has at most one row. No query blocks on it. */
    public static final Table<StoredSettings> SETTINGS = new Table<>(
            41, "cluster-settings", ClusterVersion.V4, RowCodec.of(StoredSettingsCodec.INSTANCE), _ -> KEY, _ -> 0);

    private SettingsTable() {}

    /** Returns null until the first settings are stored. */
    public static @Nullable StoredSettings stored(StateReader state) {
        return state.table(SETTINGS).rows().get(KEY);
    }

    /** Returns the export, or an empty string. After a restore, it is the snapshot's. */
    public static String export(StateReader state) {
        SystemMetadataEntry entry = SystemMetadata.get(state, EXPORT_KEY);
        return entry == null ? "" : entry.value();
    }

    public static String formatExport(Map<String, String> values) {
        return values.isEmpty()
                ? ""
                : new String(
                        JsonWriter.encode(new TreeMap<>(values), Codecs.map(Codecs.STRING)), StandardCharsets.UTF_8);
    }

    /** Returns no values for a malformed or oversized export, which only an edited snapshot can contain. */
    public static Map<String, String> parseExport(String export) {
        Map<String, String> values = new TreeMap<>();
        if (export.length() <= 2 * SettingsFile.MAX_BYTES && parse(export) instanceof Map<?, ?> fields) {
            fields.forEach((name, value) -> {
                if (value instanceof String json) {
                    values.put(String.valueOf(name), json);
                }
            });
        }
        return values;
    }

    /** Returns the value of a setting that is a string, or null if the value is anything else. */
    public static @Nullable String parseString(@Nullable String json) {
        return json != null && parse(json) instanceof String text ? text : null;
    }

    /** Returns the elements of a setting that is a list of strings, or null if the value is anything else. */
    public static @Nullable List<String> parseStrings(@Nullable String json) {
        return json != null
                        && parse(json) instanceof List<?> list
                        && list.stream().allMatch(String.class::isInstance)
                ? list.stream().map(String::valueOf).toList()
                : null;
    }

    private static @Nullable Object parse(String json) {
        try {
            return json.isEmpty() ? null : JsonTree.parse(json.getBytes(StandardCharsets.UTF_8));
        } catch (JsonSyntaxException malformed) {
            return null;
        }
    }
}
