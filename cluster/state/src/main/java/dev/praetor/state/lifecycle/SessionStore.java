package dev.praetor.state.lifecycle;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.session.ServiceCheck;
import dev.praetor.model.session.Session;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.kv.KeyStore;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.query.QueryStore;
import dev.praetor.state.session.SessionCase;
import dev.praetor.state.session.SessionCheck;
import dev.praetor.state.session.SessionTables;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Transaction;
import java.util.ArrayList;
import java.util.List;

/** Writes sessions within a transaction (semantics.md rows 3.1, 3.4 and 3.6). Runs on the apply thread. */
public final class SessionStore {

    private final Transaction transaction;

    public SessionStore(Transaction transaction) {
        this.transaction = transaction;
    }

    /**
     * Creates a session with the given ID.
     *
     * @throws CommandRejectedException before any write, if its node or one of its checks does not exist, or a check is
     *     critical
     */
    public void create(Session session) {
        if (session.id().isEmpty()) {
            throw new CommandRejectedException("Missing Session ID");
        }
        String behavior = session.behavior().isEmpty() ? "release" : session.behavior();
        if (!behavior.equals("release") && !behavior.equals("delete")) {
            throw new CommandRejectedException("Invalid session behavior: " + behavior);
        }
        if (CatalogReads.node(transaction, session.node()) == null) {
            throw new CommandRejectedException("Missing node registration");
        }
        for (String check : checksOf(session)) {
            requireHealthy(session.node(), check);
        }
        write(SessionBuilder.from(session)
                .behavior(behavior)
                .raftIndex(new RaftIndex(transaction.index(), transaction.index()))
                .build());
        new CheckStore(transaction).updateSessionChecks(session, true);
    }

    /** Stores a new or restored session with its own indexes, replacing any with the same ID. */
    public void write(Session session) {
        Session before = transaction.put(SessionTables.SESSIONS, session);
        if (before != null) {
            unlinkChecks(before);
        }
        for (String check : checksOf(session)) {
            transaction.put(SessionTables.SESSION_CHECKS, new SessionCheck(session.node(), check, session.id()));
        }
    }

    private void unlinkChecks(Session session) {
        for (String check : checksOf(session)) {
            transaction.remove(
                    SessionTables.SESSION_CHECKS,
                    SessionTables.checkKey(new SessionCheck(session.node(), check, session.id())));
        }
    }

    /** A session check may be critical, because creating the session can make it pass. */
    private void requireHealthy(String node, String checkId) {
        HealthCheck check = CatalogReads.check(transaction, node, checkId);
        if (check == null) {
            throw new CommandRejectedException("Missing check '" + checkId + "' registration");
        }
        if (check.isCritical() && !check.type().equals("session")) {
            throw new CommandRejectedException("Check '" + checkId + "' is in critical state");
        }
    }

    /** Returns all checks of a session, in validation order. */
    public static List<String> checksOf(Session session) {
        List<String> all = new ArrayList<>();
        if (session.checks() != null) {
            all.addAll(session.checks());
        }
        if (session.nodeChecks() != null) {
            all.addAll(session.nodeChecks());
        }
        if (session.serviceChecks() != null) {
            for (ServiceCheck check : session.serviceChecks()) {
                all.add(check.id());
            }
        }
        return all;
    }

    /** Destroys a session, if it exists. Deletes its prepared queries, and releases or deletes its locked keys. */
    public void destroy(String requestedId) {
        String id = SessionCase.resolve(transaction, requestedId);
        Session session = transaction.remove(SessionTables.SESSIONS, SessionTables.sessionKey(id));
        if (session == null) {
            return;
        }
        unlinkChecks(session);
        KeyStore keys = new KeyStore(transaction);
        boolean delete = session.behavior().equals("delete");
        List<DirEntry> held = transaction
                .table(KeyTables.KEYS)
                .rows(KeyTables.KEYS_BY_SESSION)
                .prefix(new KeyBuilder().name(id).build())
                .toList();
        for (DirEntry entry : held) {
            if (!SessionCase.resolve(transaction, entry.session()).equals(id)) {
                continue;
            }
            if (delete) {
                keys.delete(entry.key());
            } else {
                keys.release(entry);
            }
        }
        new QueryStore(transaction).deleteForSession(id);
        new CheckStore(transaction).updateSessionChecks(session, false);
    }

    /** Destroys all sessions of a deleted node. */
    public void destroyForNode(String node) {
        List<Session> sessions = transaction
                .table(SessionTables.SESSIONS)
                .rows(SessionTables.SESSIONS_BY_NODE)
                .prefix(new KeyBuilder().name(node).build())
                .toList();
        for (Session session : sessions) {
            destroy(session.id());
        }
    }

    /** Destroys all sessions that depend on a deleted or critical check. */
    public void destroyForCheck(String node, String checkId) {
        List<SessionCheck> dependents = transaction
                .table(SessionTables.SESSION_CHECKS)
                .rows()
                .prefix(new KeyBuilder().name(node).name(checkId).build())
                .toList();
        for (SessionCheck dependent : dependents) {
            destroy(dependent.session());
        }
    }
}
