package dev.praetor.state.kv;

import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryCodec;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.schema.RecordFormat;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;

/** Consul stores a tombstone as a KV entry that has only a key and a modify index. */
final class TombstoneRecords implements RecordFormat {

    @Override
    public RecordType type() {
        return RecordType.TOMBSTONE;
    }

    @Override
    public void write(StateReader state, Sink sink) {
        Cursor<Tombstone> rows = state.table(KeyTables.TOMBSTONES).rows().prefix(new byte[0]);
        while (rows.next()) {
            DirEntry entry = new DirEntry(
                    0,
                    rows.value().key(),
                    0,
                    null,
                    "",
                    new RaftIndex(0, rows.value().index()));
            sink.add(out -> DirEntryCodec.INSTANCE.writeMsgpack(entry, out));
        }
    }

    @Override
    public boolean load(MsgpackReader in, Target target) {
        DirEntry entry = DirEntryCodec.INSTANCE.readMsgpack(in);
        target.observe(entry.raftIndex());
        target.tables()
                .put(
                        KeyTables.TOMBSTONES,
                        new Tombstone(entry.key(), entry.raftIndex().modifyIndex()));
        return true;
    }
}
