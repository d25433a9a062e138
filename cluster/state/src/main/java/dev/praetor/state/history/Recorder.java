package dev.praetor.state.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.HistoryOp;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.migration.ReplayRequest;
import dev.praetor.state.CommandChanges;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.kv.Candidates;
import dev.praetor.state.kv.Deadline;
import dev.praetor.state.kv.Deadlines;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.session.SessionTables;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Turns the changes of one command into history records, one for each object that it changed. A command may touch most
 * of the state, so the recorder sorts references to the rows and encodes one object at a time. Not thread-safe.
 */
public final class Recorder {

    private final CommandChanges command;
    private final long millis;
    private final Author author;
    private final Predicate<Bytes> excludedKeys;
    private final List<Edit> edits = new ArrayList<>(2);
    private @Nullable Set<String> endedSessions;
    private @Nullable Map<Bytes, Deadline> endedDeadlines;

    private Recorder(CommandChanges command, long millis, Author author, Predicate<Bytes> excludedKeys) {
        this.command = command;
        this.millis = millis;
        this.author = author;
        this.excludedKeys = excludedKeys;
    }

    /** Passes the records to a sink in the order of their {@link Subjects}. */
    public static void record(
            CommandChanges command,
            long millis,
            Author author,
            Predicate<Bytes> excludedKeys,
            Consumer<HistoryRecord> sink) {
        if (command.command().request() instanceof ReplayRequest) {
            // These are Consul's writes, at Consul's indexes. History begins with the takeover.
            return;
        }
        Recorder recorder = new Recorder(command, millis, author, excludedKeys);
        boolean hasCandidates = false;
        for (Change<?> change : command.changes()) {
            recorder.add(change);
            hasCandidates |= change.table() == Candidates.TABLE;
        }
        if (hasCandidates) {
            recorder.edits.addAll(TrialEdits.of(command, excludedKeys));
        }
        recorder.emit(sink);
    }

    private void add(Change<?> change) {
        HistoryKind kind = kindOf(change);
        if (kind == null || (change.row() instanceof DirEntry entry && excludedKeys.test(entry.key()))) {
            return;
        }
        Edit edit = new Edit(kind, change.before(), change.after());
        if (edit.changesServiceName()) {
            edits.add(new Edit(kind, change.before(), null));
            edits.add(new Edit(kind, null, change.after()));
        } else if (edit.changesContent()) {
            edits.add(edit);
        }
    }

    private static @Nullable HistoryKind kindOf(Change<?> change) {
        Table<?> table = change.table();
        if (table == KeyTables.KEYS) {
            return HistoryKind.KEY;
        }
        if (table == CatalogTables.CHECKS) {
            return HistoryKind.CHECK;
        }
        if (table == CatalogTables.SERVICES) {
            return HistoryKind.SERVICE;
        }
        if (table == CatalogTables.NODES) {
            return HistoryKind.NODE;
        }
        if (table == ConfigTables.ENTRIES) {
            return HistoryKind.CONFIG;
        }
        return switch (change.row()) {
            case ACLToken _ -> HistoryKind.TOKEN;
            case ACLPolicy _ -> HistoryKind.POLICY;
            case ACLRole _ -> HistoryKind.ROLE;
            case ACLBindingRule _ -> HistoryKind.BINDING_RULE;
            case ACLAuthMethod _ -> HistoryKind.AUTH_METHOD;
            default -> null;
        };
    }

    /** A command, such as a transaction, may write one object several times. The sort keeps those writes in order. */
    private void emit(Consumer<HistoryRecord> sink) {
        edits.sort(Edit::compareSubjects);
        int first = 0;
        for (int last = 0; last < edits.size(); last++) {
            Edit edit = edits.get(last);
            if (last + 1 < edits.size() && edit.compareSubjects(edits.get(last + 1)) == 0) {
                continue;
            }
            Bytes before = Edit.encode(edits.get(first).before());
            Bytes after = Edit.encode(edit.after());
            if (!Objects.equals(before, after)) {
                if (edits.get(first).before() instanceof DirEntry old && hadTtl(old)) {
                    before = HistoryObjects.encodeWithTtl(old);
                }
                HistoryOp op = HistoryOp.of(before != null, after != null);
                sink.accept(new HistoryRecord(
                        command.index(),
                        millis,
                        edit.kind(),
                        edit.name(),
                        edit.node(),
                        edit.id(),
                        op,
                        authorOf(edit),
                        before,
                        after));
            }
            first = last + 1;
        }
    }

    private Author authorOf(Edit edit) {
        if (edit.after() instanceof TrialEdits.Version trial) {
            return author.withMessage(trial.summary().message());
        }
        if (edit.before() instanceof HealthCheck old && edit.after() instanceof HealthCheck check) {
            return CheckCauses.authorOf(old, check, command.command(), author);
        }
        if ((edit.after() == null ? edit.before() : edit.after()) instanceof HealthCheck check && check.isSuspicion()) {
            return CheckCauses.authorOfSuspicion(check, author);
        }
        boolean invalidated = edit.before() instanceof DirEntry before
                && !before.session().isEmpty()
                && endedSessions().contains(Names.lower(before.session()));
        return invalidated ? author.withCause(Author.SESSION) : author;
    }

    private boolean hadTtl(DirEntry replaced) {
        if (endedDeadlines == null) {
            endedDeadlines = new HashMap<>();
            for (Deadline deadline : Deadlines.endedBy(command)) {
                endedDeadlines.putIfAbsent(deadline.key(), deadline);
            }
        }
        Deadline deadline = endedDeadlines.get(replaced.key());
        return deadline != null && deadline.appliesTo(replaced);
    }

    private Set<String> endedSessions() {
        if (endedSessions == null) {
            Set<String> ended = new HashSet<>();
            command.forEach(SessionTables.SESSIONS, change -> {
                if (change.after() == null) {
                    ended.add(change.row().id());
                }
            });
            endedSessions = ended;
        }
        return endedSessions;
    }
}
