package dev.praetor.state.mesh;

import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.mesh.VirtualIpRecord;
import dev.praetor.model.mesh.VirtualIpRecordCodec;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.schema.RecordFormat;
import dev.praetor.state.schema.RowRecords;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.StateReader;

/** The snapshot records of assigned virtual IPs. */
final class VirtualIpRecords implements RecordFormat {

    private static final RowRecords<ServiceVirtualIp> ROWS =
            new RowRecords<>(VirtualIpTables.ASSIGNED, RecordType.SERVICE_VIRTUAL_IP);

    @Override
    public RecordType type() {
        return ROWS.type();
    }

    @Override
    public void write(StateReader state, Sink sink) {
        ROWS.write(state, sink);
    }

    @Override
    public boolean load(MsgpackReader in, Target target) {
        VirtualIpRecord record = VirtualIpRecordCodec.INSTANCE.readMsgpack(in);
        target.observe(record.raftIndex());
        target.tables().put(VirtualIpTables.ASSIGNED, record.toRow());
        return true;
    }
}
