package dev.praetor.server.journal;

import dev.praetor.model.settings.SettingsUpdate;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.state.CommandChanges;
import dev.praetor.state.settings.SettingsTable;
import dev.praetor.state.table.StateReader;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The key prefixes that a journal excludes: the cluster's, and those in this server's own files. The journal follows the
 * cluster's list command by command, because it records while Raft replays the log, before the agent has applied any
 * setting. Guarded by the journal's lock.
 */
final class Exclusions {

    /** Before a default prefix, has its keys recorded. */
    private static final String OPT_OUT = "!";

    private List<String> own;
    private @Nullable List<String> cluster;

    /** Null if it must be computed again. */
    private @Nullable List<String> current;

    Exclusions(List<String> own) {
        this.own = own;
    }

    void configure(List<String> prefixes) {
        own = prefixes;
        current = null;
    }

    /** Follows a command, whether it is new or a replay. */
    void follow(CommandChanges command) {
        if (command.command().request() instanceof SettingsUpdate update) {
            follow(update.settings());
        }
    }

    /** Follows a Raft snapshot or a restore, whose list applies unless the cluster has set or removed its own. */
    void follow(StateReader state) {
        StoredSettings stored = SettingsTable.stored(state);
        if (stored != null && stored.hasBlockOf(HistorySettings.EXCLUDE_PREFIXES)) {
            follow(stored);
        } else {
            Map<String, String> export = SettingsTable.parseExport(SettingsTable.export(state));
            setCluster(SettingsTable.parseStrings(export.get(HistorySettings.EXCLUDE_PREFIXES)));
        }
    }

    /** After a removal, the default list applies even if this server's files still opt out of it. */
    private void follow(StoredSettings stored) {
        setCluster(
                stored.removals().containsKey(HistorySettings.EXCLUDE_PREFIXES)
                        ? HistorySettings.DEFAULT.excludePrefixes()
                        : SettingsTable.parseStrings(stored.value(HistorySettings.EXCLUDE_PREFIXES)));
    }

    private void setCluster(@Nullable List<String> prefixes) {
        cluster = prefixes;
        current = null;
    }

    /** Returns the same instance until the prefixes may have changed. Both lists add to the default one. */
    List<String> current() {
        if (current == null) {
            Set<String> prefixes = new LinkedHashSet<>(cluster == null ? List.of() : cluster);
            if (cluster == null || !own.equals(HistorySettings.DEFAULT.excludePrefixes())) {
                prefixes.addAll(own);
            }
            for (String byDefault : HistorySettings.DEFAULT.excludePrefixes()) {
                if (!prefixes.remove(OPT_OUT + byDefault)) {
                    prefixes.add(byDefault);
                }
            }
            current = List.copyOf(prefixes);
        }
        return current;
    }
}
