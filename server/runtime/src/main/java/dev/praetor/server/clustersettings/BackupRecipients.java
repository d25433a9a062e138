package dev.praetor.server.clustersettings;

import dev.praetor.model.settings.StoredSettings;
import dev.praetor.state.settings.SettingsTable;
import dev.praetor.state.table.StateReader;
import java.util.List;
import java.util.Objects;

/**
 * The public keys that the cluster's snapshot schedule encrypts to. The schedule is otherwise hidden, because it may
 * contain credentials. New servers do not change it, so it can outlive every file that had these keys.
 *
 * @param keys sorted; empty if the servers save no encrypted snapshots
 * @param listed whether the files of a current server have exactly these keys
 */
public record BackupRecipients(List<String> keys, boolean listed) {

    public static final BackupRecipients NONE = new BackupRecipients(List.of(), false);

    private static final int MAX_DESCRIBED = 8;

    public static BackupRecipients of(StateReader state) {
        return of(Objects.requireNonNullElse(SettingsTable.stored(state), StoredSettings.NONE));
    }

    static BackupRecipients of(StoredSettings stored) {
        List<String> keys = EncryptedSchedule.recipients(stored.value(SettingsState.SCHEDULE));
        if (keys.isEmpty()) {
            return NONE;
        }
        return new BackupRecipients(
                keys,
                stored.files().stream()
                        .map(file -> EncryptedSchedule.recipients(file.proposal(SettingsState.SCHEDULE)))
                        .anyMatch(keys::equals));
    }

    public String describe() {
        return keys.size() <= MAX_DESCRIBED
                ? String.join(", ", keys)
                : String.join(", ", keys.subList(0, MAX_DESCRIBED)) + " and " + (keys.size() - MAX_DESCRIBED) + " more";
    }
}
