package dev.praetor.server.endpoint.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.history.RollbackRequest;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.journal.JournalView;
import dev.praetor.server.journal.PastStates;
import dev.praetor.server.journal.ReadBudget;
import dev.praetor.server.journal.Selection;
import dev.praetor.state.kv.KeyReads;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Plans the transaction that restores the values and flags of keys. */
record KeyRollback(JournalView view, RollbackRequest request, Permissions permissions, boolean keyList) {

    WritePlan plan() {
        NameFilter keys = request.names();
        KeyBatch.requireSomeAccess(permissions, Access.WRITE, keys);
        Selection selection = Selection.of(keys, HistoryKind.KEY);
        @Unsigned long to = view.resolveTarget(request.to(), selection.sections());
        view.requireNoRestore(to);
        if (!keys.prefix()) {
            view.requireIncluded(keys.name(), to);
        }
        RecordAccess access = RecordAccess.of(permissions.authorizer(), keys, keyList);
        // Before reading, because a plan from incomplete records could fail with a misleading error.
        requireNotEvicted(selection, to, access);
        KeyBatch batch = new KeyBatch(view.state(), "rollback", "Nothing was rolled back");
        Collection<HistoryRecord> changes = changesToUndo(selection, to, access, batch);
        requireNotEvicted(selection, to, access);
        PastStates.requireValues(view, selection, changes, permissions.authorizer());
        CasGuard.requireUnchanged(view, request, selection, access::isVisible);
        changes.forEach(change -> undo(change, batch));
        return batch.toPlan(view.index());
    }

    /** An evicted key may differ from its value at the point, so the rollback could not leave it alone either. */
    private void requireNotEvicted(Selection selection, @Unsigned long to, RecordAccess access) {
        view.requireNotEvicted(selection, to, key -> {
            requireWrite(key, access);
            return true;
        });
    }

    private boolean differsNow(HistoryRecord change) {
        DirEntry current = KeyReads.get(view.state(), change.name());
        Bytes before = change.before();
        if (before == null) {
            return change.isBeforeErased() || current != null;
        }
        DirEntry past = HistoryObjects.key(change.name(), before);
        return current == null || current.flags() != past.flags() || !Objects.equals(current.value(), past.value());
    }

    private static void undo(HistoryRecord change, KeyBatch batch) {
        Bytes before = change.before();
        if (before == null) {
            batch.add("delete-cas", change.name(), 0, null);
        } else {
            DirEntry past = HistoryObjects.key(change.name(), before);
            batch.add("cas", change.name(), past.flags(), past.value());
        }
    }

    /** Keeps only the keys that differ, and stops at the first one that is denied or exceeds a limit. */
    private Collection<HistoryRecord> changesToUndo(
            Selection selection, @Unsigned long to, RecordAccess access, KeyBatch batch) {
        Function<HistoryRecord, @Nullable HistoryRecord> admit = change -> {
            if (!differsNow(change)) {
                return null;
            }
            requireWrite(change.name(), access);
            Bytes before = change.before();
            Bytes value = before == null
                    ? null
                    : HistoryObjects.key(change.name(), before).value();
            batch.charge(change.name(), value);
            return change;
        };
        return view.firstChanges(selection, to, _ -> true, admit, new ReadBudget())
                .values();
    }

    private void requireWrite(Bytes key, RecordAccess access) {
        if (!permissions.authorizer().allows(Resource.KEY, Access.WRITE, key.array())) {
            throw access.isKeyVisible(key)
                    ? permissions.denied(Resource.KEY, Access.WRITE, key.toString())
                    : permissions.deniedOnHidden(Resource.KEY, Access.WRITE);
        }
    }
}
