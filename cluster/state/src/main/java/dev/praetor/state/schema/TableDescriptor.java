package dev.praetor.state.schema;

import dev.praetor.model.feature.Feature;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.Table;
import org.jspecify.annotations.Nullable;

/**
 * A table and its representation in user snapshots, which have Consul's format. Raft snapshots need only the table.
 *
 * @param records converts between rows and snapshot records; null if the table has no records of its own
 * @param hasIndexRow whether Consul's index table has a row with this table's name and last change
 * @param indexRows further rows of Consul's index table, if any
 * @param survivesRestore whether a user restore keeps the table as it is
 * @param feature whose commands load the restored records, if the table is not in the baseline; see
 *     {@code KeptRecordMigration}
 */
public record TableDescriptor(
        Table<?> table,
        @Nullable RecordFormat records,
        boolean hasIndexRow,
        @Nullable IndexRows indexRows,
        boolean survivesRestore,
        @Nullable Feature feature) {

    /**
     * Describes a table whose row encoding is that of a Consul snapshot record. Records of this type that an earlier
     * release kept verbatim are migrated into the table.
     */
    public static TableDescriptor exported(Table<?> table, RecordType type) {
        return exported(table, new RowRecords<>(table, type));
    }

    /** Describes a table whose rows must be converted to and from snapshot records. */
    public static TableDescriptor exported(Table<?> table, RecordFormat records) {
        return new TableDescriptor(table, records, false, null, false, null);
    }

    /**
     * Describes a table without snapshot records of its own. A user restore empties it, unless the records of another
     * table rebuild it.
     */
    public static TableDescriptor internal(Table<?> table) {
        return new TableDescriptor(table, null, false, null, false, null);
    }

    /**
     * Describes a table that belongs to the cluster instead of its data. User snapshots omit it, and a restore keeps
     * it.
     */
    public static TableDescriptor preserved(Table<?> table) {
        return new TableDescriptor(table, null, false, null, true, null);
    }

    public TableDescriptor withIndexRow() {
        return new TableDescriptor(table, records, true, indexRows, survivesRestore, feature);
    }

    public TableDescriptor withIndexRows(IndexRows rows) {
        return new TableDescriptor(table, records, hasIndexRow, rows, survivesRestore, feature);
    }

    public TableDescriptor loadedWith(Feature loader) {
        return new TableDescriptor(table, records, hasIndexRow, indexRows, survivesRestore, loader);
    }
}
