package dev.praetor.state.session;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.session.Session;
import dev.praetor.model.session.SessionCodec;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.Table;

/** The tables of sessions. */
public final class SessionTables {

    public static final Table<Session> SESSIONS = new Table<>(
            2,
            "sessions",
            ClusterVersion.BASELINE,
            RowCodec.of(SessionCodec.INSTANCE),
            session -> sessionKey(session.id()),
            session -> session.raftIndex().modifyIndex());

    /** Sessions by node, then by ID. */
    public static final Index<Session> SESSIONS_BY_NODE = SESSIONS.index(
            session -> new KeyBuilder().name(session.node()).text(session.id()).build());

    public static final Table<SessionCheck> SESSION_CHECKS = new Table<>(
            3, "session_checks", ClusterVersion.BASELINE, SessionCheck.CODEC, SessionTables::checkKey, check -> 0);

    private SessionTables() {}

    public static byte[] sessionKey(String id) {
        return sessionKey(Scope.LOCAL, id);
    }

    static byte[] sessionKey(Scope scope, String id) {
        return new KeyBuilder(scope).text(id).build();
    }

    public static byte[] checkKey(SessionCheck check) {
        return new KeyBuilder()
                .name(check.node())
                .name(check.checkId())
                .text(check.session())
                .build();
    }
}
