package dev.praetor.server.clustersettings;

import dev.praetor.model.settings.Removal;
import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.settings.StoredSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which values the cluster's settings have. Pure.
 *
 * <p>Operators write settings in files, and files differ: a replacement server lacks a block, or starts from an old
 * image. If each leader used its own files, behavior would change at an election, possibly months after the mistake.
 * The invariant is therefore that <em>only an edit or an adoption changes a setting that was ever set</em>. An edit is a
 * difference between a server's file and the copy that the cluster has kept of it, so it does not matter whether a
 * reload or a restart brought it. An adoption is the operator's order to use one server's file. Elections, restores, new
 * servers and departing servers change no value and undo no removal.
 *
 * <ul>
 *   <li>Adding or changing a setting on any server stores that value.
 *   <li>The first file of a server only supplies settings that have never had a value. The one exception to the
 *       invariant is that its encrypted snapshot schedule replaces an unencrypted one, because plain text cannot be recalled.
 *   <li>Removing the stored value from the last file that has it falls back to another file's value. If there is none,
 *       the cluster stores the removal, and the default applies.
 *   <li>An unencrypted snapshot schedule replaces an encrypted one only when an edit removes the recipients from the
 *       last file that has any. Neither a fallback nor an edit of an outdated file ends the encryption.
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
        Map<String, String> values = stored.values();
        Map<String, Removal> removals = stored.removals();
        SettingsFile previous = Stream.concat(stored.files().stream(), stored.departedFiles().stream())
                .filter(known -> known.precedes(file))
                .findFirst()
                .map(known -> DepartedFiles.reveal(known, List.of(file.values(), values)))
                .orElse(null);
        Set<String> names = new TreeSet<>(file.values().keySet());
        if (previous != null) {
            names.addAll(previous.values().keySet());
        }
        for (String name : names) {
            String proposal = file.proposal(name);
            String value = values.get(name);
            boolean edited = previous != null
                    && !Objects.equals(
                            previous.values().get(name), file.values().get(name));
            boolean startsEncryption = previous == null
                    && value != null
                    && !EncryptedSchedule.matches(name, value)
                    && EncryptedSchedule.matches(name, proposal);
            if (proposal != null && (edited || startsEncryption || (value == null && !removals.containsKey(name)))) {
                if (!EncryptedSchedule.matches(name, value)
                        || EncryptedSchedule.matches(name, proposal)
                        || removesLastRecipients(previous, files.values(), name)) {
                    values.put(name, proposal);
                }
            } else if (previous != null && edited && value != null && withdraws(previous, file, name, value)) {
                if (values.compute(name, (_, _) -> remaining(files.values(), name, value)) == null) {
                    removals.put(name, Removal.REMOVED);
                }
            }
        }
        return stored.withValues(values, removals)
                .withFiles(
                        List.copyOf(files.values()),
                        stored.departedFiles().stream()
                                .filter(known -> !known.server().equals(file.server()))
                                .toList());
    }

    private static boolean removesLastRecipients(
            @Nullable SettingsFile previous, Collection<SettingsFile> files, String name) {
        return previous != null
                && EncryptedSchedule.matches(name, previous.proposal(name))
                && files.stream().noneMatch(file -> EncryptedSchedule.matches(name, file.proposal(name)));
    }

    /** A new opt-out also withdraws a value whose server is gone. */
    private static boolean withdraws(SettingsFile previous, SettingsFile file, String name, String value) {
        return value.equals(previous.proposal(name)) || file.values().containsKey(name);
    }

    private static @Nullable String remaining(Collection<SettingsFile> files, String name, String current) {
        List<String> proposals = files.stream()
                .map(file -> file.proposal(name))
                .filter(Objects::nonNull)
                .filter(proposal ->
                        !EncryptedSchedule.matches(name, current) || EncryptedSchedule.matches(name, proposal))
                .toList();
        if (proposals.isEmpty()) {
            return null;
        }
        return proposals.contains(current) ? current : proposals.getFirst();
    }

    /** Gives the cluster exactly the values of one file, and removes every other setting. Idempotent. */
    static StoredSettings adopt(StoredSettings stored, SettingsFile file) {
        Map<String, Removal> removals = new TreeMap<>();
        Stream.concat(stored.values().keySet().stream(), stored.removals().keySet().stream())
                .forEach(name -> removals.put(name, Removal.REMOVED));
        return merge(stored, file).withValues(file.proposals(), removals);
    }

    /**
     * Adds the blocks of a restored snapshot that neither the cluster nor this server has. A block is never mixed with
     * the snapshot's, so that a restore cannot widen a default that the operator has left in place. A value that only a
     * removal keeps out is marked, so that the operator learns about it.
     */
    static StoredSettings restore(StoredSettings stored, Map<String, String> restored, SettingsFile own) {
        Map<String, String> before = stored.values();
        Map<String, String> values = stored.values();
        Map<String, Removal> removals = stored.removals();
        restored.forEach((name, value) -> {
            if (!stored.hasBlockOf(name)) {
                if (!hasBlockOf(own.values(), name)) {
                    values.put(name, value);
                }
            } else if (removals.containsKey(name) || !hasBlockOf(before, name)) {
                removals.put(name, Removal.NOT_RESTORED);
            }
        });
        return stored.withValues(values, removals);
    }

    private static boolean hasBlockOf(Map<String, String> values, String name) {
        return values.keySet().stream().anyMatch(other -> StoredSettings.inSameBlock(other, name));
    }

    /**
     * Sets aside the files of the servers that have left. Their values stay. The most recent files are kept, even empty
     * ones, because a server that leaves for a restart may return with an edit.
     */
    static StoredSettings retain(StoredSettings stored, Collection<String> servers) {
        List<SettingsFile> present = new ArrayList<>();
        List<SettingsFile> departed = new ArrayList<>();
        stored.files().forEach(file -> (servers.contains(file.server()) ? present : departed).add(file));
        departed.addAll(stored.departedFiles());
        Map<String, String> values = stored.values();
        return stored.withFiles(
                present,
                departed.stream()
                        .limit(MAX_DEPARTED)
                        .map(file -> DepartedFiles.conceal(file, values))
                        .toList());
    }
}
