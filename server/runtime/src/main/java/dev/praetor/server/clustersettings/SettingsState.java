package dev.praetor.server.clustersettings;

import dev.praetor.model.backup.SharedSchedule;
import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.settings.SettingsUpdate;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.state.settings.SettingsTable;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.upgrade.SharedSchedules;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The parts of the replicated state that determine the cluster's settings. Immutable.
 *
 * @param stored null until the first settings are stored
 * @param schedule a snapshot schedule that has yet to move into the settings
 * @param export differs from the stored settings only after a restore
 */
record SettingsState(
        @Nullable StoredSettings stored, @Nullable SharedSchedule schedule, String export) {

    static final SettingsState EMPTY = new SettingsState(null, null, "");

    static final String SCHEDULE = "snapshot_agent";

    static SettingsState of(StateReader state) {
        return new SettingsState(SettingsTable.stored(state), SharedSchedules.get(state), SettingsTable.export(state));
    }

    /** Returns the settings as they will be once the leader knows this server's file. */
    StoredSettings with(SettingsFile own, Predicate<String> exported) {
        Map<String, String> restored = new TreeMap<>(SettingsTable.parseExport(export));
        restored.keySet().removeIf(exported.negate());
        return SettingsMerge.merge(SettingsMerge.restore(base(), restored, own), own);
    }

    private StoredSettings base() {
        if (stored != null || schedule == null) {
            return storedOrNone();
        }
        Map<String, String> values = Map.of(SCHEDULE, schedule.settings());
        return new StoredSettings(values, List.of(new SettingsFile(schedule.server(), values)));
    }

    StoredSettings storedOrNone() {
        return Objects.requireNonNullElse(stored, StoredSettings.NONE);
    }

    /** Returns null if nothing needs to be written. A cluster without settings writes none, so it can be downgraded. */
    @Nullable
    SettingsUpdate updateTo(StoredSettings next, Predicate<String> exported) {
        Map<String, String> values = next.values();
        values.keySet().removeIf(exported.negate());
        String nextExport = SettingsTable.formatExport(values);
        boolean current = stored == null
                ? schedule == null && next.values().isEmpty() && next.removals().isEmpty()
                : stored.equals(next) && export.equals(nextExport);
        return current ? null : new SettingsUpdate(next, nextExport, storedOrNone(), export);
    }
}
