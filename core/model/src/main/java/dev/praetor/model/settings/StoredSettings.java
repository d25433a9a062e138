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
 * <p>A {@link Removal} is stored among the values, under a name that no setting has. A stored row may have both
 * a value and its removal; the value takes precedence.
 *
 * @param settings the JSON values that apply and the removals, by setting name; may contain credentials
 * @param servers the last known file of each server, by which the leader recognizes an edit
 * @param departed the same for the servers that have most recently left, in case they return
 */
@GoStruct("StoredSettings")
public record StoredSettings(
        @Nullable Map<String, String> settings,
        @Nullable List<SettingsFile> servers,
        @Nullable List<SettingsFile> departed) {

    public static final StoredSettings NONE = new StoredSettings(Map.of(), List.of());

    /** The dot puts a removal in its setting's block, so that a restore skips it with that block. */
    private static final String REMOVAL_SUFFIX = ".(removed)";

    public StoredSettings {
        settings = settings == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(settings));
        servers = servers == null ? List.of() : List.copyOf(servers);
        departed = departed == null ? List.of() : List.copyOf(departed);
    }

    public StoredSettings(Map<String, String> settings, List<SettingsFile> servers) {
        this(settings, servers, List.of());
    }

    /** Replaces the values and the removals. Drops the removal of a setting that has a value. */
    public StoredSettings withValues(Map<String, String> values, Map<String, Removal> removals) {
        Map<String, String> entries = new TreeMap<>(values);
        removals.forEach((name, removal) -> {
            if (!values.containsKey(name)) {
                entries.put(name + REMOVAL_SUFFIX, removal.name());
            }
        });
        return new StoredSettings(entries, servers, departed);
    }

    public StoredSettings withFiles(List<SettingsFile> files, List<SettingsFile> departedFiles) {
        return new StoredSettings(settings, files, departedFiles);
    }

    public List<SettingsFile> departedFiles() {
        return Objects.requireNonNull(departed);
    }

    /** Returns the JSON value of a setting, or null. */
    public @Nullable String value(String name) {
        return entries().get(name);
    }

    /** Returns a sorted copy of the JSON values that apply. */
    public Map<String, String> values() {
        Map<String, String> values = new TreeMap<>(entries());
        values.keySet().removeIf(name -> name.endsWith(REMOVAL_SUFFIX));
        return values;
    }

    /** Returns a sorted copy of the removals, by setting name. */
    public Map<String, Removal> removals() {
        Map<String, Removal> removals = new TreeMap<>();
        entries().forEach((key, value) -> {
            if (key.endsWith(REMOVAL_SUFFIX)) {
                removals.put(
                        key.substring(0, key.length() - REMOVAL_SUFFIX.length()),
                        value.equals(Removal.NOT_RESTORED.name()) ? Removal.NOT_RESTORED : Removal.REMOVED);
            }
        });
        removals.keySet().removeAll(entries().keySet());
        return removals;
    }

    /** Returns the sorted names of the removed settings that a restore has skipped. */
    public List<String> notRestored() {
        return removals().entrySet().stream()
                .filter(removal -> removal.getValue() == Removal.NOT_RESTORED)
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns whether the cluster has decided on a setting's block, by setting or removing any part of it. A restore
     * leaves such a block alone.
     */
    public boolean hasBlockOf(String name) {
        return entries().keySet().stream().anyMatch(key -> inSameBlock(key, name));
    }

    /** Compares the parts before the first dot. */
    public static boolean inSameBlock(String first, String second) {
        return block(first).equals(block(second));
    }

    private static String block(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    public List<SettingsFile> files() {
        return Objects.requireNonNull(servers);
    }

    private Map<String, String> entries() {
        return Objects.requireNonNull(settings);
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return "StoredSettings[names=" + entries().keySet() + "]";
    }
}
