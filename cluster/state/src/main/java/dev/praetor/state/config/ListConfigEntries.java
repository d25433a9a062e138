package dev.praetor.state.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import java.util.List;

/**
 * Lists the config entries of a kind, sorted by name.
 *
 * @param kind empty for all kinds
 */
public record ListConfigEntries(Scope scope, String kind) implements EntryQuery<List<ConfigEntry>> {

    /** Reads the local scope. */
    public ListConfigEntries(String kind) {
        this(Scope.LOCAL, kind);
    }

    @Override
    public Indexed<List<ConfigEntry>> run(StateSnapshot snapshot) {
        TableVersion<ConfigEntry> entries = snapshot.table(ConfigTables.ENTRIES);
        return snapshot.indexed(
                sharedIndex(snapshot),
                entries.rows().prefix(ConfigTables.kind(scope, kind)).toList());
    }

    @Override
    public Interest interest() {
        return kind.isEmpty() ? ConfigTables.ENTRIES.interest(scope) : new Interest.EntryKind(scope, kind);
    }
}
