package dev.praetor.state.schema;

import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.tree.Cursor;

/** The format of a table with one snapshot record per row, in the table's own row encoding. */
public record RowRecords<R>(Table<R> table, RecordType type) implements RecordFormat {

    @Override
    public void write(StateReader state, Sink sink) {
        Cursor<R> rows = state.table(table).rows().prefix(new byte[0]);
        while (rows.next()) {
            sink.add(out -> table.codec().write(rows.value(), out));
        }
    }

    @Override
    public boolean load(MsgpackReader in, Target target) {
        R row = table.codec().read(in);
        target.observe(table.indexOf(row));
        target.tables().put(table, row);
        return true;
    }
}
