package dev.praetor.state.snapshot;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.Tables;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.system.Counter;
import dev.praetor.state.system.Counters;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finishes a restore by converting the rows of Consul's index table to this state's own bookkeeping. Rows for
 * unimplemented features stay kept. No query result depends on them, because a restore raises the floor, but later
 * snapshots include them again.
 */
final class RestoredIndexes {

    private static final String LOCAL = "peer.~:";
    private static final String NODE = "node.";
    private static final String SERVICE = "service.";
    private static final List<Table<?>> NAMED = List.of(
            Tables.KEYS,
            Tables.TOMBSTONES,
            Tables.SESSIONS,
            Tables.COORDINATES,
            Tables.NODES,
            Tables.SERVICES,
            Tables.CHECKS,
            Tables.ACL_TOKENS,
            Tables.ACL_POLICIES,
            Tables.ACL_ROLES,
            Tables.ACL_BINDING_RULES,
            Tables.ACL_AUTH_METHODS,
            Tables.PREPARED_QUERIES,
            Tables.FEDERATION_STATES,
            Tables.CONFIG_ENTRIES);

    private final Transaction tables;
    private final @Unsigned long highest;
    private final Map<String, Long> lastChanges = new HashMap<>();

    private RestoredIndexes(Transaction tables, @Unsigned long highest) {
        this.tables = tables;
        this.highest = highest;
    }

    /** Builds the state once all rows are loaded. */
    static StateSnapshot finish(Transaction tables, @Unsigned long highest) {
        new RestoredIndexes(tables, highest).takeRows();
        return StateSnapshot.of(highest, 0, 0, tables.freeze());
    }

    private void takeRows() {
        tables.begin(highest);
        takeKnown();
        for (Table<?> table : Tables.ALL) {
            @Unsigned long unknown = tables.table(table).rows().size() == 0 ? 0 : highest;
            tables.table(table).lastChange(lastChanges.getOrDefault(table.name(), unknown));
        }
        tables.takeChanges();
    }

    /** Migrates the index rows that an earlier version kept verbatim. */
    static void adopt(Transaction tables, @Unsigned long highest) {
        RestoredIndexes indexes = new RestoredIndexes(tables, highest);
        indexes.takeKnown();
        for (Table<?> table : NAMED) {
            Long lastChange = indexes.lastChanges.get(table.name());
            if (lastChange != null) {
                tables.table(table).lastChange(lastChange);
            }
        }
    }

    private void takeKnown() {
        List<KeptRecord> rows = tables.table(KeptTables.KEPT)
                .rows()
                .prefix(KeptTables.prefix(RecordType.INDEX.number()))
                .toList();
        for (KeptRecord row : rows) {
            if (take(row.value())) {
                tables.remove(KeptTables.KEPT, KeptTables.key(row));
            }
        }
    }

    /** Converts a row and returns whether it was recognized. */
    private boolean take(Bytes value) {
        IndexRow row = IndexRow.read(value);
        String key = row.key();
        @Unsigned long index = row.value();
        // Before Consul 1.13, local rows had no prefix.
        String name = key.startsWith(LOCAL) ? key.substring(LOCAL.length()) : key;
        return take(name, Long.compareUnsigned(index, highest) > 0 ? highest : index);
    }

    private boolean take(String name, @Unsigned long index) {
        if (name.startsWith(NODE)) {
            Marks.restore(tables, MarkKind.NODE_SERVICES, name.substring(NODE.length()), index);
            return true;
        }
        if (name.startsWith(SERVICE)) {
            Marks.restore(tables, MarkKind.HEALTH, name.substring(SERVICE.length()), index);
            return true;
        }
        if (name.equals("service_last_extinction")) {
            Counters.raise(tables, Counter.SERVICE_EXTINCTION, index);
            return true;
        }
        if (name.equals("node_last_extinction")) {
            Counters.raise(tables, Counter.NODE_EXTINCTION, index);
            return true;
        }
        if (name.equals(Counter.ACL_BOOTSTRAP)) {
            Counters.raise(tables, Counter.ACL_BOOTSTRAP, index);
            return true;
        }
        if (NAMED.stream().noneMatch(table -> table.name().equals(name))) {
            return false;
        }
        lastChanges.merge(name, index, Math::max);
        return true;
    }
}
