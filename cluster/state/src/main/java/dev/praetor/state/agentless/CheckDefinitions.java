package dev.praetor.state.agentless;

import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.system.SystemMetadata;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.upgrade.ReplayRule;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The definitions of cluster-owned checks. Each is the system metadata entry {@code praetor/check/ID}, so snapshots carry
 * it, also through Consul, and neither reads nor history can show it.
 */
public final class CheckDefinitions {

    private static final String PREFIX = Agentless.DEFINITION_PREFIX;
    private static final SystemMetadata.Family ENTRIES = new SystemMetadata.Family(PREFIX);

    private CheckDefinitions() {}

    public static boolean existIn(StateReader state) {
        return ENTRIES.existsIn(state);
    }

    public static @Nullable StoredDefinition get(StateReader state, String checkId) {
        return parse(SystemMetadata.get(state, key(checkId)));
    }

    /** After a restore, this may include definitions whose check no longer exists. */
    public static List<StoredDefinition> all(StateReader state) {
        return SystemMetadata.withPrefix(state, PREFIX).stream()
                .map(CheckDefinitions::parse)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Visits the lowercase ID of each check whose definition was added, replaced or removed. */
    public static void forEachChange(ChangeSet changes, Consumer<String> visitor) {
        changes.forEach(KeptTables.KEPT, change -> {
            StoredDefinition definition = parse(ENTRIES.entryOf(change.row()));
            if (definition != null) {
                visitor.accept(definition.checkId());
            }
        });
    }

    /** Stores a definition, unless it is unchanged. */
    public static void put(Transaction transaction, String checkId, String json) {
        StoredDefinition existing = get(transaction, checkId);
        if (existing == null || !existing.json().equals(json)) {
            RaftIndex indexes = new RaftIndex(transaction.index(), transaction.index());
            SystemMetadata.put(transaction, new SystemMetadataEntry(key(checkId), json, indexes));
        }
    }

    /** Removes a check's definition, if it has one. */
    public static void remove(Transaction transaction, String node, String checkId) {
        if (Agentless.isNode(node) && ReplayRule.AGENTLESS.appliesTo(transaction)) {
            SystemMetadata.remove(transaction, key(checkId));
        }
    }

    private static String key(String checkId) {
        return PREFIX + Names.lower(checkId);
    }

    /** Returns null for a malformed entry, which only an edited snapshot can contain. */
    private static @Nullable StoredDefinition parse(@Nullable SystemMetadataEntry entry) {
        if (entry == null || !entry.key().startsWith(PREFIX) || !entry.key().equals(Names.lower(entry.key()))) {
            return null;
        }
        return new StoredDefinition(
                entry.key().substring(PREFIX.length()),
                entry.value(),
                entry.raftIndex().modifyIndex());
    }
}
