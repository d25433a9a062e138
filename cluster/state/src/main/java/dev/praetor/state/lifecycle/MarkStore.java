package dev.praetor.state.lifecycle;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.coordinate.CoordinateTables;
import dev.praetor.state.session.SessionTables;
import dev.praetor.state.system.Counter;
import dev.praetor.state.system.Counters;
import dev.praetor.state.system.Extinction;
import dev.praetor.state.system.Mark;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.SystemTables;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.Cursor;
import dev.praetor.state.tree.OrderedTree;
import java.util.ArrayList;
import java.util.List;

/** Writes the {@link Marks} within a transaction. */
final class MarkStore {

    private MarkStore() {}

    /** Raises a mark to the current command's index. Call this after writing the subject's rows. */
    static void raise(Transaction transaction, MarkKind kind, String name) {
        Mark present = transaction.table(SystemTables.MARKS).rows().get(SystemTables.markKey(Scope.LOCAL, kind, name));
        if (present != null && present.index() == transaction.index()) {
            return;
        }
        transaction.put(SystemTables.MARKS, new Mark(kind, name, transaction.index()));
        if (!exists(transaction, kind, name)) {
            extinct(transaction, kind, name);
        }
    }

    /** Sets a mark from a snapshot, unless it is already higher or the subject does not exist. */
    static void restore(Transaction transaction, MarkKind kind, String subject, @Unsigned long index) {
        String name = Names.lower(subject);
        Mark present = transaction.table(SystemTables.MARKS).rows().get(SystemTables.markKey(Scope.LOCAL, kind, name));
        boolean higher = present == null || Long.compareUnsigned(present.index(), index) < 0;
        if (higher && exists(transaction, kind, name)) {
            transaction.put(SystemTables.MARKS, new Mark(kind, name, index));
        }
    }

    private static void extinct(Transaction transaction, MarkKind kind, String name) {
        transaction.put(SystemTables.EXTINCTIONS, new Extinction(transaction.index(), kind, name));
        if (kind == MarkKind.INSTANCES) {
            Counters.raise(transaction, Counter.SERVICE_EXTINCTION, transaction.index());
        } else if (kind == MarkKind.NODE_SERVICES) {
            Counters.raise(transaction, Counter.NODE_EXTINCTION, transaction.index());
        }
    }

    /** Removes the marks of subjects deleted at or before an index, and raises the floor to it. */
    static void reap(Transaction transaction, @Unsigned long upTo) {
        List<Extinction> old = new ArrayList<>();
        Cursor<Extinction> extinctions =
                transaction.table(SystemTables.EXTINCTIONS).rows().prefix(new KeyBuilder().build());
        while (extinctions.next() && Long.compareUnsigned(extinctions.value().index(), upTo) <= 0) {
            old.add(extinctions.value());
        }
        for (Extinction extinction : old) {
            transaction.remove(SystemTables.EXTINCTIONS, SystemTables.extinctionKey(extinction));
            byte[] key = SystemTables.markKey(Scope.LOCAL, extinction.kind(), extinction.name());
            Mark mark = transaction.table(SystemTables.MARKS).rows().get(key);
            if (mark != null
                    && mark.index() == extinction.index()
                    && !exists(transaction, extinction.kind(), extinction.name())) {
                transaction.remove(SystemTables.MARKS, key);
            }
        }
        if (!old.isEmpty()) {
            Counters.raise(transaction, Counter.MARKS_FLOOR, upTo);
        }
    }

    /** Whether any row belongs to a subject. */
    private static boolean exists(StateReader state, MarkKind kind, String name) {
        return switch (kind) {
            case INSTANCES, HEALTH ->
                has(state.table(CatalogTables.SERVICES).rows(CatalogTables.SERVICES_BY_NAME), name);
            case CONNECT_INSTANCES, CONNECT_HEALTH ->
                has(state.table(CatalogTables.SERVICES).rows(CatalogTables.SERVICES_BY_DESTINATION), name);
            case SERVICE_CHECKS ->
                has(state.table(CatalogTables.CHECKS).rows(CatalogTables.CHECKS_BY_SERVICE_NAME), name);
            case NODE_SERVICES -> has(state.table(CatalogTables.NODES).rows(), name);
            case NODE_CHECKS -> has(state.table(CatalogTables.CHECKS).rows(), name);
            case NODE_SESSIONS -> has(state.table(SessionTables.SESSIONS).rows(SessionTables.SESSIONS_BY_NODE), name);
            case NODE_COORDINATES ->
                has(state.table(CoordinateTables.COORDINATES).rows(), name);
            case SESSION -> has(state.table(SessionTables.SESSIONS).rows(), name);
            case STATUS -> has(state.table(CatalogTables.CHECKS).rows(CatalogTables.CHECKS_BY_STATUS), name);
            case SERVICE_NAMES -> true;
        };
    }

    private static boolean has(OrderedTree<?> rows, String name) {
        return rows.hasPrefix(new KeyBuilder().text(name).build());
    }
}
