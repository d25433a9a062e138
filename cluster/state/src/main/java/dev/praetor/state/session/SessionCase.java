package dev.praetor.state.session;

import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.upgrade.ReplayRule;

/**
 * How commands treat the letter case of session IDs (semantics.md row 3.7).
 *
 * <p>A session's own ID is generated in lowercase. Consul finds it in any letter case, but a lock or prepared query
 * stores the ID as it was sent, and a release must repeat that spelling. So the leader cannot just convert the ID before
 * it proposes a command. Commands therefore ignore the case themselves, under {@link ReplayRule#ID_CASE}.
 */
public final class SessionCase {

    private SessionCase() {}

    /** Returns the ID of the session that a command or stored reference means. */
    public static String resolve(StateReader state, String id) {
        String lower = Names.lower(id);
        return lower.equals(id) || ReplayRule.ID_CASE.appliesTo(state) ? lower : id;
    }

    /** Returns whether a command finds a session with this ID. */
    public static boolean exists(StateReader state, String id) {
        return state.table(SessionTables.SESSIONS).rows().get(SessionTables.sessionKey(resolve(state, id))) != null;
    }

    /** Returns whether the ID names an existing session in another letter case. */
    public static boolean differs(StateReader state, String id) {
        return !Names.lower(id).equals(id) && GetSession.find(state, id) != null;
    }
}
