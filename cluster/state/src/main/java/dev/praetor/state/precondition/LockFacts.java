package dev.praetor.state.precondition;

import dev.praetor.base.Bytes;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.session.Session;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.lifecycle.SessionStore;
import dev.praetor.state.session.GetSession;
import dev.praetor.state.session.SessionTables;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.List;

/**
 * The facts that keep a lock delay from starting between an acquire's admission and its application.
 *
 * <p>A delay starts when the session that holds a key ends. So an acquire relies on the key's holder staying the same:
 *
 * <ul>
 *   <li>If the key is free, no other write may acquire it, because that write's session could end next.
 *   <li>If it is held, no write may release it or end its session. Other acquires then change nothing, so all contenders
 *       share a Raft batch.
 * </ul>
 *
 * <p>Relying on {@link Fact#SESSIONS} would be simpler, but a polling contender would delay every health update.
 */
final class LockFacts {

    /** Prefixes have their own topic, so that releasing one key does not search the acquires of all others. */
    private static final Fact.Topic RELEASED_TREES = new Fact.Topic("released-trees", List.of());

    private LockFacts() {}

    static Fact acquired(Bytes key) {
        return about("acquired", key);
    }

    /** The effect of unlocking or deleting keys. */
    static Fact released(NameFilter keys) {
        return keys.prefix() ? new Fact(RELEASED_TREES, keys) : about("released", keys.name());
    }

    private static Fact about(String kind, Bytes key) {
        return new Fact(new Fact.Topic(kind, List.of(key.toString())), null);
    }

    /** Returns facts that every command contradicts if it can change the key's holder. */
    static List<Fact> ofHolder(StateReader state, Bytes key) {
        DirEntry entry = KeyReads.get(state, key);
        if (entry == null || entry.session().isEmpty()) {
            return List.of(acquired(key));
        }
        NameFilter name = new NameFilter(key, false);
        List<Fact> facts = new ArrayList<>(List.of(released(name), new Fact(RELEASED_TREES, name)));
        Session holder = GetSession.find(state, entry.session());
        if (holder != null) {
            addSession(state, holder, facts);
        }
        return List.copyOf(facts);
    }

    private static void addSession(StateReader state, Session session, List<Fact> facts) {
        facts.add(Fact.row(SessionTables.SESSIONS, session.id()));
        facts.addAll(CatalogFacts.ofNode(state, session.node()));
        for (String id : SessionStore.checksOf(session)) {
            // Any report for the check may be critical.
            facts.add(CatalogFacts.check(session.node(), id, null));
            HealthCheck check = CatalogReads.check(state, session.node(), id);
            if (check == null || check.type().equals("session")) {
                // Such a check fails when another session ends.
                facts.add(Fact.SESSIONS);
            } else if (!check.serviceId().isEmpty()) {
                facts.add(CatalogFacts.instance(session.node(), check.serviceId(), null));
            }
        }
    }
}
