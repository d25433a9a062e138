package dev.praetor.state.snapshot;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.schema.IndexRows;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts restored rows of Consul's index table to this state's own bookkeeping. Rows that no table claims stay kept.
 * No query result depends on them, because a restore raises the floor, but later snapshots include them again.
 */
final class RestoredIndexes {

    private RestoredIndexes() {}

    /**
     * Loads and removes the kept index rows that belong to the given tables.
     *
     * @param highest the upper limit for loaded indexes
     * @return the last change of each table that had a row
     */
    static Map<Table<?>, Long> load(List<TableDescriptor> descriptors, Transaction tables, @Unsigned long highest) {
        Map<Table<?>, Long> lastChanges = new LinkedHashMap<>();
        for (KeptRecord kept : KeptTables.ofType(tables, RecordType.INDEX.number())) {
            IndexRow row = IndexRow.read(kept.value());
            // Before Consul 1.13, local rows had no prefix.
            String name = row.key().startsWith(IndexRows.LOCAL_PREFIX)
                    ? row.key().substring(IndexRows.LOCAL_PREFIX.length())
                    : row.key();
            @Unsigned long index = Long.compareUnsigned(row.value(), highest) > 0 ? highest : row.value();
            for (TableDescriptor descriptor : descriptors) {
                boolean isTableRow =
                        descriptor.hasIndexRow() && descriptor.table().name().equals(name);
                if (isTableRow) {
                    lastChanges.merge(descriptor.table(), index, Math::max);
                }
                if (isTableRow
                        || (descriptor.indexRows() != null
                                && descriptor.indexRows().load(tables, name, index))) {
                    tables.remove(KeptTables.KEPT, KeptTables.key(kept));
                    break;
                }
            }
        }
        return lastChanges;
    }
}
