package dev.praetor.state.session;

import dev.praetor.model.session.Session;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import java.util.List;

/** All sessions, by ID. */
public record ListSessions(Scope scope) implements Query<List<Session>> {

    /** Reads the local scope. */
    public ListSessions() {
        this(Scope.LOCAL);
    }

    @Override
    public Indexed<List<Session>> run(StateSnapshot snapshot) {
        TableVersion<Session> sessions = snapshot.table(SessionTables.SESSIONS);
        return snapshot.indexed(
                sessions.lastChange(scope),
                sessions.rows().prefix(scope.prefix()).toList());
    }

    @Override
    public Interest interest() {
        return SessionTables.SESSIONS.interest(scope);
    }
}
