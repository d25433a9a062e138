package dev.praetor.state.schema;

import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.Table;
import org.jspecify.annotations.Nullable;

/**
 * A table and its representation in user snapshots, which have Consul's format. Raft snapshots need only the table.
 *
 * @param records converts between rows and snapshot records; null if the table has no records of its own
 * @param hasIndexRow whether Consul's index table has a row with this table's name and last change
 * @param indexRows further rows of Consul's index table, if any
 */
public record TableDescriptor(
        Table<?> table,
        @Nullable RecordFormat records,
        boolean hasIndexRow,
        @Nullable IndexRows indexRows) {

    /**
     * Describes a table whose row encoding is that of a Consul snapshot record. Records of this type that an earlier
     * release kept verbatim are migrated into the table.
     */
    public static TableDescriptor exported(Table<?> table, RecordType type) {
        return exported(table, new RowRecords<>(table, type));
    }

    /** Describes a table whose rows must be converted to and from snapshot records. */
    public static TableDescriptor exported(Table<?> table, RecordFormat records) {
        return new TableDescriptor(table, records, false, null);
    }

    /**
     * Describes a table without snapshot records of its own. A user restore empties it, unless the records of another
     * table rebuild it.
     */
    public static TableDescriptor internal(Table<?> table) {
        return new TableDescriptor(table, null, false, null);
    }

    public TableDescriptor withIndexRow() {
        return new TableDescriptor(table, records, true, indexRows);
    }

    public TableDescriptor withIndexRows(IndexRows rows) {
        return new TableDescriptor(table, records, hasIndexRow, rows);
    }
}
