package dev.praetor.server.clustersettings;

import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.settings.StoredSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which values the cluster's settings have. Pure.
 *
 * <p>Operators write settings in files, and files differ: a replacement server lacks a block, or starts from an old
 * image. If each leader used its own files, behavior would change at an election, possibly months after the mistake.
 * The invariant is therefore that <em>only an edit changes a stored value</em>. An edit is a difference between a
 * server's file and the copy that the cluster has kept of it, so it does not matter whether a reload or a restart
 * brought it. Elections, new servers and departing servers change no value that is set.
 *
 * <ul>
 *   <li>Adding or changing a setting on any server stores that value.
 *   <li>The first file of a server only supplies settings that have no value yet.
 *   <li>Removing the stored value from the last file that has it falls back to another file's value, or else to the
 *       default.
 * </ul>
 *
 * <p>Following one source server would be simpler, but the operator would have to know which one it is, and its
 * departure would let an outdated file take over.
 */
final class SettingsMerge {

    private static final int MAX_DEPARTED = 8;

    private SettingsMerge() {}

    /** Returns the settings after a server has reported its file. Idempotent. */
    static StoredSettings merge(StoredSettings stored, SettingsFile file) {
        Map<String, SettingsFile> files = new TreeMap<>();
        stored.files().forEach(known -> files.put(known.server(), known));
        files.put(file.server(), file);
        SettingsFile previous = Stream.concat(stored.files().stream(), stored.departedFiles().stream())
                .filter(known -> known.precedes(file))
                .findFirst()
                .orElse(null);
        Map<String, String> values = new TreeMap<>(stored.values());
        Set<String> names = new TreeSet<>(file.values().keySet());
        if (previous != null) {
            names.addAll(previous.values().keySet());
        }
        for (String name : names) {
            String proposal = file.proposal(name);
            boolean edited = previous != null
                    && !Objects.equals(
                            previous.values().get(name), file.values().get(name));
            if (proposal != null && (edited || !values.containsKey(name))) {
                values.put(name, proposal);
            } else if (previous != null && edited && withdraws(previous, file, name, values.get(name))) {
                values.compute(name, (_, current) -> remaining(files.values(), name, current));
            }
        }
        return new StoredSettings(
                values,
                List.copyOf(files.values()),
                stored.departedFiles().stream()
                        .filter(known -> !known.server().equals(file.server()))
                        .toList());
    }

    /** A new opt-out also withdraws a value whose server is gone. */
    private static boolean withdraws(SettingsFile previous, SettingsFile file, String name, @Nullable String value) {
        return Objects.equals(previous.proposal(name), value) || file.values().containsKey(name);
    }

    private static @Nullable String remaining(Collection<SettingsFile> files, String name, @Nullable String current) {
        List<String> proposals = files.stream()
                .map(file -> file.proposal(name))
                .filter(Objects::nonNull)
                .toList();
        if (proposals.isEmpty()) {
            return null;
        }
        return current != null && proposals.contains(current) ? current : proposals.getFirst();
    }

    /**
     * Adds the blocks of a restored snapshot that neither the cluster nor this server has. A block is never mixed with
     * the snapshot's, so that a restore cannot widen a default that the operator has left in place.
     */
    static StoredSettings adopt(StoredSettings stored, Map<String, String> restored, SettingsFile own) {
        Set<String> present = Stream.concat(stored.values().keySet().stream(), own.values().keySet().stream())
                .map(SettingsMerge::block)
                .collect(Collectors.toSet());
        Map<String, String> values = new TreeMap<>(stored.values());
        restored.forEach((name, value) -> {
            if (!present.contains(block(name))) {
                values.put(name, value);
            }
        });
        return new StoredSettings(values, stored.files(), stored.departedFiles());
    }

    private static String block(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    /**
     * Sets aside the files of the servers that have left. Their values stay. Such a file is kept while it has a current
     * value, because a server that leaves for a restart may return with an edit.
     */
    static StoredSettings retain(StoredSettings stored, Collection<String> servers) {
        List<SettingsFile> present = new ArrayList<>();
        List<SettingsFile> departed = new ArrayList<>();
        stored.files().forEach(file -> (servers.contains(file.server()) ? present : departed).add(file));
        departed.addAll(stored.departedFiles());
        return new StoredSettings(
                stored.values(),
                present,
                departed.stream()
                        .filter(file -> !Collections.disjoint(
                                file.values().entrySet(), stored.values().entrySet()))
                        .limit(MAX_DEPARTED)
                        .toList());
    }
}
