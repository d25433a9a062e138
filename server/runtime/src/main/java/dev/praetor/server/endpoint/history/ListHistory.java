package dev.praetor.server.endpoint.history;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.HistoryRequest;
import dev.praetor.model.history.IndexedHistory;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.history.Point;
import dev.praetor.model.history.Repeats;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.journal.Diff;
import dev.praetor.server.journal.Journal;
import dev.praetor.server.journal.JournalView;
import dev.praetor.server.journal.Position;
import dev.praetor.server.journal.Range;
import dev.praetor.server.journal.Restores;
import dev.praetor.server.journal.Section;
import dev.praetor.server.journal.Selection;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.route.AppliedIndex;
import dev.praetor.state.table.Names;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists history records, or with {@code diff} their net effect on each object. */
record ListHistory(JournalReads reads, ServerContext context) implements ServiceMethod<HistoryRequest, IndexedHistory> {

    /** Streams read oldest first, and each holds a page until its client has taken it. */
    private static final int STREAM_PAGE_BYTES = 512 << 10;

    @Override
    public Reply<RpcResponse<IndexedHistory>> call(HistoryRequest request, Permissions permissions) {
        QueryOptions options = request.options();
        Reply<Boolean> due = options.minQueryIndex() == 0 || permissions.nonBlocking()
                ? Reply.of(true)
                : context.watches()
                        .applied()
                        .unlessLost(AppliedIndex.impliedBy(options), awaitRecord(options), () -> Reply.of(true));
        return due.then(_ -> {
            boolean confirmed = options.requireConsistent() || isAheadOfLeader(request);
            return reads.read(confirmed, view -> {
                if (confirmed && request.follow() && Point.indexOrZero(request.since()) > view.index()) {
                    throw HistoryException.gone(
                            view.index(), "index " + request.since() + " belongs to a history that was lost");
                }
                return Responses.unshared(list(view, request, permissions));
            });
        });
    }

    /**
     * Whether the request's index is beyond this server's journal. The client may have it from a newer leader, so this
     * server must confirm its leadership before it rejects the index as being in the future.
     */
    private boolean isAheadOfLeader(HistoryRequest request) {
        return (!request.options().allowStale()
                        || context.consensus().leadership().leading())
                && Point.indexOrZero(request.since()) > reads.journal().index();
    }

    /** Completes when there is a record above the query's index, at its timeout, or when this server stops leading. */
    private Reply<Boolean> awaitRecord(QueryOptions options) {
        Journal journal = reads.journal();
        Reply<Boolean> recorded =
                journal.when(() -> Long.compareUnsigned(journal.lastRecordIndex(), options.minQueryIndex()) > 0
                        || !(options.allowStale()
                                || context.consensus().leadership().leading()));
        AtomicReference<Runnable> release = new AtomicReference<>(recorded::cancel);
        PendingReply<Boolean> due =
                new PendingReply<>(() -> Objects.requireNonNull(release.get()).run());
        Timers.Timeout timeout = context.timers()
                .schedule(context.settings().watches().queryTimes().of(options.maxQueryTime()), () -> {
                    recorded.cancel();
                    due.succeed(false);
                });
        release.set(() -> {
            timeout.cancel();
            recorded.cancel();
        });
        recorded.whenDone(outcome -> {
            timeout.cancel();
            due.complete(outcome);
        });
        return due;
    }

    private IndexedHistory list(JournalView view, HistoryRequest request, Permissions permissions) {
        validate(request);
        Selection selection = selection(request);
        List<Section> complete = request.since().isEmpty() ? List.of() : selection.sections();
        @Unsigned long since = request.since().isEmpty() ? 0 : view.resolve("since", request.since(), complete);
        @Unsigned
        long until = request.until().isEmpty() ? view.index() : view.resolve("until", request.until(), List.of());
        Position after = request.after().isEmpty() ? null : Position.parse(request.after());
        RecordAccess access = RecordAccess.of(
                permissions.authorizer(),
                selection.names(),
                context.settings().acl().keyList());
        Predicate<HistoryRecord> visible = access.visibleIn(selection);
        if (request.diff() && until >= view.state().floor()) {
            view.requireNoRestore(since);
        }
        Restores restores = new Restores(view);
        if (after != null) {
            restores.requireNotSkipped(after.index());
        }
        @Unsigned long reached = view.index();
        if (request.follow()) {
            // Restores are recorded in this section, whatever the follower has selected.
            view.requireRecords(since, since < view.state().floor() ? List.of(Section.CONFIG) : List.of());
            reached = restores.followableUntil(since, selection.matcher().and(visible));
        }
        Range range = Range.of(since, Math.min(until, reached), !request.oldestFirst());
        int limit = request.count() ? HistoryRequest.MAX_LIMIT : request.limit();
        int maxBytes = request.oldestFirst() ? STREAM_PAGE_BYTES : JournalView.MAX_PAGE_BYTES;
        JournalView.Page page;
        long count = 0;
        List<Repeats> repeats = List.of();
        if (request.collapse()) {
            CollapsedPage collapsed = CollapsedPage.read(source(view, selection, range, access), after, limit);
            page = collapsed.page();
            repeats = collapsed.repeats();
            count = page.records().size();
            after = page.next();
        } else {
            do {
                page = request.diff()
                        ? new Diff(view, selection, since, until, visible).page(after, limit)
                        : view.page(
                                selection, after == null ? range : range.resumeAfter(after), visible, limit, maxBytes);
                count += page.records().size();
                after = page.next();
            } while (request.count() && after != null);
        }
        if (!request.since().isEmpty()) {
            view.requireNotEvicted(selection, since, access::isKeyVisible);
        }
        view.requireRecords(since, complete);
        PastValues values = new PastValues(view, permissions);
        return new IndexedHistory(
                request.count()
                        ? List.of()
                        : page.records().stream()
                                .map(access::redact)
                                .map(record -> values.redact(record, request.diff() ? since : record.index() - 1))
                                .toList(),
                after == null ? "" : after.cursor(),
                !access.covers(selection),
                count,
                permissions.authorizer().fingerprint(),
                repeats,
                request.diff() && selection.sections().contains(Section.KEYS)
                        ? KeyRollback.excludedPrefixes(view, selection.names(), since, permissions)
                        : List.of(),
                context.watches().metaSource().meta(reached));
    }

    /** Redacts first, so that the series do not reveal which authors differ. */
    private static CollapsedPage.Source source(
            JournalView view, Selection selection, Range range, RecordAccess access) {
        return (after, limit) -> {
            JournalView.Page page = view.page(
                    selection, after == null ? range : range.resumeAfter(after), access.visibleIn(selection), limit);
            return new JournalView.Page(
                    page.records().stream().map(access::redact).toList(), page.next());
        };
    }

    private static void validate(HistoryRequest request) {
        if (request.limit() < 1 || request.limit() > HistoryRequest.MAX_LIMIT) {
            throw HistoryException.invalid(
                    "Invalid limit " + request.limit() + ": must be between 1 and " + HistoryRequest.MAX_LIMIT);
        }
        if (request.follow() && (request.since().isEmpty() || request.diff())) {
            throw HistoryException.invalid("Cannot specify ?follow with ?diff, or without ?since");
        }
        if (request.collapse() && (request.diff() || request.count() || request.oldestFirst())) {
            throw HistoryException.invalid("Cannot specify ?collapse with ?diff or ?count");
        }
        if (request.diff() && (request.since().isEmpty() || request.oldestFirst())) {
            throw HistoryException.invalid("A diff requires ?since and cannot be listed oldest first");
        }
    }

    private static Selection selection(HistoryRequest request) {
        Set<HistoryKind> kinds = kinds(request);
        boolean onlyMaintenance = request.maintenance() && kinds.add(HistoryKind.CHECK);
        return new Selection(
                kinds,
                Objects.requireNonNullElse(request.names(), NameFilter.ALL),
                request.node().isEmpty() ? Set.of() : Set.of(Names.lower(request.node())),
                onlyMaintenance);
    }

    /** A trial has no net effect, so a diff omits it. */
    private static Set<HistoryKind> kinds(HistoryRequest request) {
        Set<HistoryKind> kinds = parseKinds(request.kinds());
        kinds.remove(HistoryKind.TRIAL);
        if (request.trials() && !request.diff()) {
            kinds.add(HistoryKind.TRIAL);
        }
        return kinds;
    }

    private static Set<HistoryKind> parseKinds(@Nullable List<String> names) {
        if (names == null || names.isEmpty()) {
            return EnumSet.complementOf(EnumSet.of(HistoryKind.LEADER, HistoryKind.TRIAL));
        }
        Set<HistoryKind> kinds = EnumSet.noneOf(HistoryKind.class);
        for (String name : names) {
            HistoryKind kind = HistoryKind.parse(name);
            if (kind != null) {
                kinds.add(kind);
            } else if (!name.equals(HistoryRequest.MAINTENANCE)) {
                throw HistoryException.invalid("Invalid kind " + GoQuote.quote(name) + ": use "
                        + Stream.of(HistoryKind.values()).map(HistoryKind::text).collect(Collectors.joining(", "))
                        + ", " + HistoryRequest.MAINTENANCE);
            }
        }
        return kinds;
    }
}
