package dev.praetor.state.lifecycle;

import dev.praetor.model.session.Session;
import dev.praetor.model.session.SessionCodec;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.schema.RecordFormat;
import dev.praetor.state.schema.RowRecords;
import dev.praetor.state.session.SessionTables;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.StateReader;

/** One record per session. Loading a session also rebuilds its links to checks. */
final class SessionRecords implements RecordFormat {

    @Override
    public RecordType type() {
        return RecordType.SESSION;
    }

    @Override
    public void write(StateReader state, Sink sink) {
        new RowRecords<>(SessionTables.SESSIONS, type()).write(state, sink);
    }

    @Override
    public boolean load(MsgpackReader in, Target target) {
        Session session = SessionCodec.INSTANCE.readMsgpack(in);
        target.observe(session.raftIndex());
        new SessionStore(target.tables()).write(session);
        return true;
    }
}
