package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.session.Session;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.session.SessionTables;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the locks that were lost because their session ended, rather than released (semantics.md row 2.9). */
public final class LostLocks {

    private LostLocks() {}

    /** Returns the affected keys with their session's lock delay, which is positive and not yet capped. */
    public static Map<Bytes, Duration> from(ChangeSet changes) {
        return from(changes.changes());
    }

    /** Like {@link #from(ChangeSet)}, for changes in write order. */
    public static Map<Bytes, Duration> from(List<Change<?>> changes) {
        Map<String, Duration> ended = new HashMap<>();
        Map<Bytes, Duration> delays = new LinkedHashMap<>();
        for (Change<?> change : changes) {
            if (change.before() instanceof Session session && change.after() == null) {
                ended.put(session.id(), session.lockDelay());
            } else if (!ended.isEmpty()
                    && change.before() instanceof DirEntry before
                    && !before.session().isEmpty()) {
                Duration delay = ended.getOrDefault(Names.lower(before.session()), Duration.ZERO);
                if (delay.isPositive()) {
                    delays.put(before.key(), delay);
                }
            }
        }
        return delays;
    }

    /** Like {@link #from(ChangeSet)}, for a state that was replaced as a whole. */
    public static Map<Bytes, Duration> between(StateReader before, StateReader after) {
        Map<Bytes, Duration> delays = new LinkedHashMap<>();
        Cursor<Session> sessions = before.table(SessionTables.SESSIONS).rows().prefix(new byte[0]);
        while (sessions.next()) {
            Session session = sessions.value();
            byte[] id = new KeyBuilder().name(session.id()).build();
            for (DirEntry held : before.table(KeyTables.KEYS)
                    .rows(KeyTables.KEYS_BY_SESSION)
                    .prefix(id)
                    .toList()) {
                DirEntry now = KeyReads.get(after, held.key());
                if (session.lockDelay().isPositive()
                        && (now == null || !now.session().equals(held.session()))) {
                    delays.put(held.key(), session.lockDelay());
                }
            }
        }
        return delays;
    }
}
