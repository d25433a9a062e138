package dev.praetor.server.endpoint.history;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.memory.Budget;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.history.RollbackRequest;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.journal.JournalView;
import dev.praetor.server.journal.PastStates;
import dev.praetor.server.journal.ReadBudget;
import dev.praetor.server.journal.Selection;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.modules.MessageType;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Plans the transaction that restores the values and flags of keys. */
record KeyRollback(JournalView view, RollbackRequest request, Permissions permissions, boolean keyList) {

    private static final int MAX_KEYS = 10_000;
    private static final int MAX_BYTES = 8 << 20;

    RollbackPlan plan() {
        NameFilter keys = request.names();
        requireSomeAccess(keys);
        Selection selection = Selection.of(keys, HistoryKind.KEY);
        @Unsigned long to = view.resolveTarget(request.to(), selection.sections());
        view.requireNoRestore(to);
        if (!keys.prefix()) {
            view.requireIncluded(keys.name(), to);
        }
        RecordAccess access = RecordAccess.of(permissions.authorizer(), keys, keyList);
        // Before reading, because a plan from incomplete records could fail with a misleading error.
        requireNotEvicted(selection, to, access);
        Collection<HistoryRecord> changes = changesToUndo(selection, to, access);
        requireNotEvicted(selection, to, access);
        PastStates.requireValues(view, selection, changes, permissions.authorizer());
        RollbackGuard.requireUnchanged(view, request, selection, access::isVisible);
        List<TxnOp> operations = changes.stream().map(this::operation).toList();
        return new RollbackPlan(
                view.index(),
                operations.size(),
                operations.isEmpty()
                        ? null
                        : new Command(MessageType.TXN, new TxnRequest("", operations, Responses.NO_TOKEN)));
    }

    /** Without this check, any caller could probe prefixes to learn which hidden keys have changed. */
    private void requireSomeAccess(NameFilter keys) {
        byte[] first = permissions
                .authorizer()
                .allowedNames(Resource.KEY, Access.WRITE)
                .firstAllowed(keys.name().array());
        if (first == null || !keys.matches(Bytes.wrap(first))) {
            throw permissions.denied(Resource.KEY, Access.WRITE, keys.name().toString());
        }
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

    private TxnOp operation(HistoryRecord change) {
        DirEntry current = KeyReads.get(view.state(), change.name());
        if (current != null && !current.session().isEmpty()) {
            throw HistoryException.conflict("Nothing was rolled back: key "
                    + GoQuote.quote(change.name().utf8()) + " is locked by a session");
        }
        Bytes before = change.before();
        DirEntry past = before == null ? null : HistoryObjects.key(change.name(), before);
        DirEntry entry = new DirEntry(
                current == null ? 0 : current.lockIndex(),
                change.name(),
                past == null ? 0 : past.flags(),
                past == null ? null : past.value(),
                "",
                new RaftIndex(0, current == null ? 0 : current.raftIndex().modifyIndex()));
        return new TxnOp(new TxnKVOp(past == null ? "delete-cas" : "cas", entry), null, null, null, null);
    }

    /** Keeps only the keys that differ, and stops at the first one that is denied or exceeds a limit. */
    private Collection<HistoryRecord> changesToUndo(Selection selection, @Unsigned long to, RecordAccess access) {
        Budget keys = new Budget(MAX_KEYS, KeyRollback::tooLarge);
        Budget bytes = new Budget(MAX_BYTES, KeyRollback::tooLarge);
        Function<HistoryRecord, @Nullable HistoryRecord> admit = change -> {
            if (!differsNow(change)) {
                return null;
            }
            requireWrite(change.name(), access);
            Bytes before = change.before();
            Bytes value = before == null
                    ? null
                    : HistoryObjects.key(change.name(), before).value();
            keys.charge(1);
            bytes.charge((long) change.name().length() + (value == null ? 0 : value.length()));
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

    private static HistoryException tooLarge() {
        return HistoryException.tooLarge("The rollback would change too much; the limits are " + MAX_KEYS + " keys and "
                + MAX_BYTES + " bytes. Use a longer prefix");
    }
}
