package dev.praetor.state.session;

import dev.praetor.model.session.Session;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import org.jspecify.annotations.Nullable;

/** Reads a session by its ID in any letter case. The result is null if there is none. */
public record GetSession(Scope scope, String id) implements Query<@Nullable Session> {

    public GetSession {
        id = Names.lower(id);
    }

    /** Reads the local scope. */
    public GetSession(String id) {
        this(Scope.LOCAL, id);
    }

    /** The session with an ID; {@code null} if there is none. */
    public static @Nullable Session find(StateReader state, String id) {
        return state.table(SessionTables.SESSIONS).rows().get(SessionTables.sessionKey(Names.lower(id)));
    }

    @Override
    public Indexed<@Nullable Session> run(StateSnapshot snapshot) {
        Session session = snapshot.table(SessionTables.SESSIONS).rows().get(SessionTables.sessionKey(scope, id));
        long index = Marks.index(snapshot, scope, MarkKind.SESSION, id);
        return session == null ? snapshot.absent(index) : snapshot.indexed(index, session);
    }

    @Override
    public Interest interest() {
        return new Interest.Session(scope, id);
    }
}
