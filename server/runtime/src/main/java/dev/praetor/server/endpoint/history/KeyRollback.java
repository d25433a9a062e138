package dev.praetor.server.endpoint.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.history.RollbackRequest;
import dev.praetor.model.history.RollbackResponse;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.journal.JournalView;
import dev.praetor.server.journal.PastStates;
import dev.praetor.server.journal.Range;
import dev.praetor.server.journal.ReadBudget;
import dev.praetor.server.journal.Section;
import dev.praetor.server.journal.Selection;
import dev.praetor.state.kv.KeyReads;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Plans the transaction that restores the values and flags of keys. */
record KeyRollback(JournalView view, RollbackRequest request, Permissions permissions, boolean keyList) {

    private static final int ENTRY_BYTES = 80;

    WritePlan plan() {
        NameFilter keys = request.names();
        KeyBatch.requireSomeAccess(permissions, Access.WRITE, keys);
        Selection selection = Selection.of(keys, HistoryKind.KEY);
        @Unsigned long to = view.resolveTarget(request.to(), selection.sections());
        view.requireNoRestore(to);
        view.requireIncluded(keys.name(), to);
        RecordAccess access = RecordAccess.of(permissions.authorizer(), keys, keyList);
        // Before reading, because a plan from incomplete records could fail with a misleading error.
        requireNotEvicted(selection, to, access);
        KeyBatch batch = new KeyBatch(view.state(), "rollback", "Nothing was rolled back");
        List<String> expired = new ArrayList<>();
        Collection<HistoryRecord> changes = changesToUndo(selection, to, access, batch, expired);
        requireNotEvicted(selection, to, access);
        PastStates.requireValues(view, selection, changes, permissions.authorizer());
        CasGuard.requireUnchanged(view, request, selection, access::isVisible);
        changes.forEach(change -> undo(change, batch));
        WritePlan plan = batch.toPlan(view.index());
        List<String> excluded = excludedPrefixes(view, keys, to, permissions);
        return new WritePlan(plan.index(), plan.changed(), plan.command(), excluded, List.copyOf(expired));
    }

    /** Returns the prefixes among the selected keys whose changes after an index are unknown, unless ACLs hide them. */
    static List<String> excludedPrefixes(
            JournalView view, NameFilter keys, @Unsigned long since, Permissions permissions) {
        return view.excludedAfter(since).stream()
                .filter(prefix ->
                        (keys.prefix() && keys.matches(prefix)) || keys.name().startsWith(prefix))
                .filter(prefix ->
                        AclFilters.allowsSomeKey(permissions.authorizer(), Access.READ, new NameFilter(prefix, true)))
                .map(Bytes::utf8)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the missing keys that a TTL or session has deleted since an index, with the first such cause. */
    private Map<Bytes, String> endedKeys(Selection selection, @Unsigned long to, ReadBudget budget) {
        Map<Bytes, String> ended = new HashMap<>();
        view.scan(Section.KEYS, selection, Range.of(to, view.index(), false), record -> {
            String cause = record.author().cause();
            if (!record.op().existsAfter()
                    && (cause.equals(Author.TTL.cause()) || cause.equals(Author.SESSION))
                    && KeyReads.get(view.state(), record.name()) == null
                    && ended.putIfAbsent(record.name(), cause) == null) {
                budget.charge((long) ENTRY_BYTES + record.name().length());
            }
            return true;
        });
        return ended;
    }

    /** An evicted key may differ from its value at the point, so the rollback could not leave it alone either. */
    private void requireNotEvicted(Selection selection, @Unsigned long to, RecordAccess access) {
        view.requireNotEvicted(selection, to, key -> {
            requireWrite(key, access);
            return true;
        });
    }

    /** Writing such a key would make it permanent. One that a session locked only after the point was permanent then. */
    static boolean wasTemporary(HistoryRecord change, @Nullable String endedBy) {
        Bytes before = change.before();
        return HistoryObjects.hadTtl(change)
                || change.author().equals(Author.TTL)
                || (endedBy != null
                        && (before == null
                                || !endedBy.equals(Author.SESSION)
                                || !HistoryObjects.key(change.name(), before)
                                        .session()
                                        .isEmpty()));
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

    /** Keeps only the keys that differ, lists the temporary ones, and stops at the first one that is denied or exceeds a limit. */
    private Collection<HistoryRecord> changesToUndo(
            Selection selection, @Unsigned long to, RecordAccess access, KeyBatch batch, List<String> expired) {
        ReadBudget budget = new ReadBudget();
        Map<Bytes, String> ended = endedKeys(selection, to, budget);
        Function<HistoryRecord, @Nullable HistoryRecord> admit = change -> {
            if (!differsNow(change)) {
                return null;
            }
            if (wasTemporary(change, ended.get(change.name()))) {
                if (access.isKeyVisible(change.name()) && expired.size() < RollbackResponse.MAX_EXPIRED) {
                    expired.add(change.name().utf8());
                }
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
        return view.firstChanges(selection, to, _ -> true, admit, budget).values();
    }

    private void requireWrite(Bytes key, RecordAccess access) {
        if (!permissions.authorizer().allows(Resource.KEY, Access.WRITE, key.array())) {
            throw access.isKeyVisible(key)
                    ? permissions.denied(Resource.KEY, Access.WRITE, key.toString())
                    : permissions.deniedOnHidden(Resource.KEY, Access.WRITE);
        }
    }
}
