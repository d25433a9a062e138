package dev.praetor.state.coordinate;

import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.catalog.CoordinateCodec;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.schema.RecordFormat;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import java.util.List;

/** Consul stores coordinates in batches. Each batch that is written holds one coordinate. */
final class CoordinateRecords implements RecordFormat {

    @Override
    public RecordType type() {
        return RecordType.COORDINATES;
    }

    @Override
    public void write(StateReader state, Sink sink) {
        Cursor<Coordinate> rows =
                state.table(CoordinateTables.COORDINATES).rows().prefix(new byte[0]);
        while (rows.next()) {
            sink.add(out -> out.list(List.of(rows.value()), CoordinateCodec.INSTANCE));
        }
    }

    @Override
    public boolean load(MsgpackReader in, Target target) {
        List<Coordinate> batch = in.list(CoordinateCodec.INSTANCE);
        if (batch != null) {
            batch.forEach(coordinate -> target.tables().put(CoordinateTables.COORDINATES, coordinate));
        }
        return true;
    }
}
