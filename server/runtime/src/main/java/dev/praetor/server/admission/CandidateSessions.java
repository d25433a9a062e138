package dev.praetor.server.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.model.session.Session;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.session.SessionTables;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.tree.Cursor;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Decides which sessions may use {@link QuotaReserve#CANDIDATE}. A candidate for an election needs one session now and
 * then, whereas a faulty application creates many that look alike. So sessions are grouped by node and name, and each
 * group gets only a few. Thread-safe.
 *
 * <p>Both the existing and the recently created sessions are limited. A leak adds up at any rate, and a destroyed
 * session leaves its index mark in the state for up to a minute.
 */
final class CandidateSessions {

    /** The limit for a group's existing sessions, and for those that it creates in one {@link #WINDOW}. */
    private static final int MAX_PER_GROUP = 8;

    private static final Duration WINDOW = Duration.ofMinutes(1);

    /** Sessions are ordered by their random IDs, so the first ones of a node are a fair sample. */
    private static final int MAX_COMPARED = 1_000;

    /** Holds only admitted sessions, so the reserve bounds its size. */
    @GuardedBy("this")
    private final Map<Group, Integer> created = new HashMap<>();

    @GuardedBy("this")
    private long windowStartNanos;

    private record Group(String node, String name) {
        static Group of(Session session) {
            // A name with a digit may contain a counter or an ID, so all such names count as one.
            boolean generated = session.name().chars().anyMatch(Character::isDigit);
            return new Group(Names.lower(session.node()), generated ? "0" : session.name());
        }
    }

    /**
     * Returns whether a new session is a candidate and fits.
     *
     * @param claim claims the room for the session, or returns false
     */
    synchronized boolean admit(Session session, StateSnapshot state, long nowNanos, BooleanSupplier claim) {
        if (created.isEmpty() || nowNanos - windowStartNanos >= WINDOW.toNanos()) {
            created.clear();
            windowStartNanos = nowNanos;
        }
        Group group = Group.of(session);
        boolean admitted = expires(session)
                && created.getOrDefault(group, 0) < MAX_PER_GROUP
                && hasFew(group, state)
                && claim.getAsBoolean();
        if (admitted) {
            created.merge(group, 1, Integer::sum);
        }
        return admitted;
    }

    /** The TTL is valid, so it is positive if it has a digit other than zero. */
    private static boolean expires(Session session) {
        return session.ttl().chars().anyMatch(unit -> unit >= '1' && unit <= '9');
    }

    private static boolean hasFew(Group group, StateSnapshot state) {
        Cursor<Session> sessions = state.table(SessionTables.SESSIONS)
                .rows(SessionTables.SESSIONS_BY_NODE)
                .prefix(new KeyBuilder().name(group.node()).build());
        int count = 0;
        for (int seen = 0; seen < MAX_COMPARED && count < MAX_PER_GROUP && sessions.next(); seen++) {
            if (Group.of(sessions.value()).equals(group)) {
                count++;
            }
        }
        return count < MAX_PER_GROUP;
    }
}
