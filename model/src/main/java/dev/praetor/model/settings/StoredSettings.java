package dev.praetor.model.settings;

import dev.praetor.model.wire.GoStruct;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a cluster owns.
 *
 * @param settings the JSON values that apply, by setting name; may contain credentials
 * @param servers the last known file of each server, by which the leader recognizes an edit
 * @param departed the same for the servers that have most recently left, in case they return
 */
@GoStruct("StoredSettings")
public record StoredSettings(
        @Nullable Map<String, String> settings,
        @Nullable List<SettingsFile> servers,
        @Nullable List<SettingsFile> departed) {

    public static final StoredSettings NONE = new StoredSettings(Map.of(), List.of());

    public StoredSettings {
        settings = settings == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(settings));
        servers = servers == null ? List.of() : List.copyOf(servers);
        departed = departed == null ? List.of() : List.copyOf(departed);
    }

    public StoredSettings(Map<String, String> settings, List<SettingsFile> servers) {
        this(settings, servers, List.of());
    }

    public List<SettingsFile> departedFiles() {
        return Objects.requireNonNull(departed);
    }

    public Map<String, String> values() {
        return Objects.requireNonNull(settings);
    }

    public List<SettingsFile> files() {
        return Objects.requireNonNull(servers);
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return "StoredSettings[names=" + values().keySet() + "]";
    }
}
