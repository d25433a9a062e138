package dev.praetor.agent.sync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.acl.AclDenial;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.LocalChange;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.RejectedEntry;
import dev.praetor.agent.local.SentTags;
import dev.praetor.agent.local.StoreChange;
import dev.praetor.agent.sync.SyncPlan.Standing;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.Outage;
import dev.praetor.protocol.Nothing;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs sync rounds, which the caller must not overlap. Thread-safe; the lock is never held during RPCs or callbacks. */
final class Reconciler {

    private static final String TASK = "anti_entropy";

    private final LocalState local;
    private final CatalogCalls catalog;
    private final DefinitionStore store;
    private final SyncJournal journal;
    private final CatalogWriter writer;
    private final SyncSchedule schedule;
    private final Backlog backlog;
    private final Rejections rejections;

    @GuardedBy("this")
    private final TagOverrides tags = new TagOverrides();

    @GuardedBy("this")
    private final DeferredOutputs outputs;

    private volatile RemoteView remote = new RemoteView(false, null, null);
    private volatile @Nullable RemovedServices removed;
    private volatile @Nullable RemoteMaintenance maintenance;
    private volatile boolean everRead;

    /** The state at the start, until the view covers what an earlier process has left in the catalog. */
    private volatile @Nullable LocalSnapshot initial;

    private volatile boolean stopped;

    Reconciler(
            LocalState local,
            CatalogCalls catalog,
            CatalogWriter writer,
            DefinitionStore store,
            SyncJournal journal,
            SyncSchedule schedule,
            Backlog backlog,
            Rejections rejections,
            DeferredOutputs outputs) {
        this.local = local;
        this.catalog = catalog;
        this.store = store;
        this.journal = journal;
        this.writer = writer;
        this.schedule = schedule;
        this.backlog = backlog;
        this.rejections = rejections;
        this.outputs = outputs;
    }

    /** Must precede the first round, which must be a full sync. */
    synchronized void start(List<SentTags> sentTags, RemovedServices removals, RemoteMaintenance orders) {
        removed = removals;
        maintenance = orders;
        initial = local.saved();
        tags.restore(sentTags, local.snapshot());
    }

    /** Runs a round, and then {@code onEnd}, whatever the outcome. */
    void run(Backlog.Round round, Runnable onEnd) {
        Run run = new Run(round, onEnd);
        run.guard(round.fullSync() ? run::read : run::compare);
    }

    /** Returns why the catalog does not show a check's current state, or null unless the servers rejected it. */
    @Nullable
    RejectedEntry rejectionOf(Entry check) {
        RejectedEntry node = waitsForNode() ? rejections.of(Entry.NODE) : null;
        return node == null ? rejections.of(check) : node;
    }

    /**
     * If the node's name belongs to another agent, any write would change that agent's entries. A denial is no sign of
     * that: many agents have no agent token.
     */
    private boolean waitsForNode() {
        return !remote.hasOwnNode() && !rejections.wasDenied(Entry.NODE);
    }

    synchronized void outputDue(String checkId) {
        outputs.markDue(checkId);
    }

    synchronized void close() {
        stopped = true;
        outputs.cancel();
        rejections.forgetIf(_ -> true);
    }

    private synchronized boolean canDefer(String checkId) {
        return outputs.canDefer(checkId);
    }

    private synchronized boolean hasUnsentTags(LocalService service) {
        return tags.areUnsent(service);
    }

    /** Returns whether a service's tags may have been overridden since the catalog was read. A write would undo that. */
    private boolean mayHaveOverriddenTags(LocalService service) {
        return service.service().enableTagOverride()
                && !hasUnsentTags(service)
                && (!everRead || remote.service(service.id()) != null);
    }

    private synchronized List<TagOverrides.Takeover> takeovers() {
        return tags.takeovers(local.snapshot(), remote);
    }

    private synchronized List<StoreChange> readTags() {
        return tags.read(local.saved(), remote);
    }

    private synchronized void defer(Set<String> checkIds) {
        outputs.defer(checkIds);
    }

    /** Records a successful write, and returns the changes to persist. */
    private synchronized List<StoreChange> accepted(SyncStep step) {
        if (!(step instanceof SyncStep.ReportHealth)) {
            for (String id : SyncPlan.affectedBy(List.of(step)).checks()) {
                outputs.settled(id);
                rejections.forget(Entry.ofCheck(id));
            }
        }
        rejections.forget(Entry.of(step));
        return step instanceof SyncStep.PushService push ? tags.sent(push.service()) : List.of();
    }

    /** A rejected deregistration is not remembered, because no read could ever show that its entry is gone. */
    private boolean isWorthRemembering(Entry entry) {
        LocalSnapshot saved = local.saved();
        return (entry.kind() == Entry.Kind.SERVICE ? saved.service(entry.id()) : saved.check(entry.id())) != null
                || rejections.of(entry) == null;
    }

    private void persist(List<StoreChange> changes) {
        if (!changes.isEmpty()) {
            store.write(changes).whenDone(_ -> {});
        }
    }

    private String serviceNameOf(SyncStep step) {
        return switch (step) {
            case SyncStep.PushNode _, SyncStep.ReportHealth _ -> "";
            case SyncStep.PushService push -> push.service().service().service();
            case SyncStep.PushCheck push -> push.check().check().serviceName();
            case SyncStep.DropService(String id) -> {
                NodeService stored = remote.service(id);
                yield stored == null ? id : stored.service();
            }
            case SyncStep.DropCheck(String id) -> {
                HealthCheck stored = remote.check(id);
                yield stored == null ? "" : stored.serviceName();
            }
        };
    }

    /** One round. Its parts run one after another, but the writes of a stage report concurrently. */
    private final class Run {

        private final Backlog.Round round;
        private final Runnable onEnd;

        /** The entries that this round does not try again. Each new plan follows an addition, so the round ends. */
        private final Map<Entry, Standing> failed = new ConcurrentHashMap<>();

        private volatile boolean hasRead;
        private volatile boolean readDenied;
        private volatile boolean needsFullSync;
        private volatile boolean wroteNode;

        Run(Backlog.Round round, Runnable onEnd) {
            this.round = round;
            this.onEnd = onEnd;
        }

        /** If a part throws, the round ends and is retried; otherwise no further round would ever start. */
        void guard(Runnable part) {
            if (!Tasks.run(TASK, part)) {
                retryAll();
            }
        }

        private void retryAll() {
            backlog.requestFullSync();
            schedule.roundFailed();
            onEnd.run();
        }

        void read() {
            // A stale read could return the tags from before the agent's last change, which would look like an
            // override.
            read(backlog.takeLeaderRead()
                    || local.snapshot().services().values().stream()
                            .anyMatch(service -> service.service().enableTagOverride()));
        }

        private void read(boolean fromLeader) {
            catalog.read(fromLeader)
                    .then(Objects.requireNonNull(maintenance)::handle)
                    .whenDone(outcome -> guard(() -> onRead(outcome, fromLeader)));
        }

        private void onRead(Outcome<CatalogCalls.ReadResult> outcome, boolean fromLeader) {
            switch (outcome) {
                case Outcome.Success<CatalogCalls.ReadResult>(CatalogCalls.ReadResult read) -> {
                    if (!read.removals().isEmpty() && !fromLeader) {
                        // A stale read may report a removal that is already settled.
                        read(true);
                        return;
                    }
                    Objects.requireNonNull(removed).apply(read.removals());
                    read.view().assumeHidden(remote, Reconciler.this::isWorthRemembering);
                    remote = read.view();
                    hasRead = true;
                    everRead = true;
                    List<TagOverrides.Takeover> takeovers = takeovers();
                    if (!takeovers.isEmpty()) {
                        local.update(snapshot -> TagOverrides.apply(takeovers, snapshot));
                    }
                    schedule.catalogRead();
                    persist(readTags());
                    compare();
                }
                case Outcome.Failure<CatalogCalls.ReadResult>(Throwable cause) -> {
                    if (!stopped) {
                        journal.readFailed(cause);
                    }
                    if (ErrorCode.of(cause).isDenial()) {
                        compareWithLastView();
                    } else {
                        retryAll();
                    }
                }
            }
        }

        /** The agent token may have been deleted while the services' tokens still work. */
        private void compareWithLastView() {
            readDenied = true;
            needsFullSync = true;
            backlog.requestFullSync();
            local.saved().services().values().stream()
                    .filter(Reconciler.this::mayHaveOverriddenTags)
                    .forEach(service -> failed.put(Entry.ofService(service.id()), Standing.REJECTED));
            compare();
        }

        void compare() {
            compare(local.saved());
        }

        private void compare(LocalSnapshot snapshot) {
            findLeftovers();
            LocalChange change = hasRead || readDenied ? SyncPlan.everything(snapshot, remote) : round.change();
            if (waitsForNode()) {
                if (failed.containsKey(Entry.NODE)) {
                    backlog.add(change);
                    needsFullSync = true;
                    end();
                    return;
                }
                rejections.markDue(Entry.NODE);
            }
            SyncPlan plan = SyncPlan.of(
                    snapshot,
                    remote,
                    change,
                    new SyncPlan.Rules(
                            Reconciler.this::canDefer,
                            service -> !hasRead && hasUnsentTags(service),
                            step -> failed.getOrDefault(Entry.of(step), rejections.standing(step, snapshot))));
            defer(plan.deferred());
            if (!hasRead && plan.services().anyMatch(Reconciler.this::mayHaveOverriddenTags)) {
                read();
                return;
            }
            rejections.forgetIf(entry -> (hasRead || entry.isIn(plan.compared()))
                    && !plan.outOfSync().contains(entry));
            if (hasRead && failed.isEmpty()) {
                journal.compared(plan, snapshot);
            }
            write(plan, 0, snapshot);
        }

        private void findLeftovers() {
            LocalSnapshot started = initial;
            boolean unreadable =
                    remote.isFiltered() || (!remote.hasOwnNode() && (wroteNode || rejections.wasDenied(Entry.NODE)));
            if (started != null && (readDenied || (hasRead && unreadable))) {
                remote.assumeLeftovers(started);
                initial = null;
            } else if (!remote.isPartial()) {
                initial = null;
            }
        }

        private void write(SyncPlan plan, int stage, LocalSnapshot snapshot) {
            if (stopped || stage == plan.stages().size()) {
                plan.waiting().forEach(backlog::add);
                end();
                return;
            }
            List<SyncStep> steps = plan.stages().get(stage);
            new WriteStage(steps, (step, done) -> write(step, snapshot, done), anyFailed -> {
                        if (anyFailed && !stopped) {
                            planAfterFailure(plan);
                        } else if (!stopped && steps.stream().anyMatch(SyncStep.ReportHealth.class::isInstance)) {
                            // The responses decide the next steps. With a newer snapshot, the round might never end.
                            guard(() -> compare(snapshot));
                        } else if (!stopped && steps.getFirst() instanceof SyncStep.PushNode && mayHideLeftovers()) {
                            wroteNode = true;
                            guard(() -> read(true));
                        } else {
                            write(plan, stage + 1, snapshot);
                        }
                    })
                    .run();
        }

        /** Without a token, an unreadable node looks like a missing one, until it is still missing after a write. */
        private boolean mayHideLeftovers() {
            LocalSnapshot started = initial;
            return hasRead && !wroteNode && started != null && !started.checks().isEmpty();
        }

        private void planAfterFailure(SyncPlan plan) {
            if (failed.containsValue(Standing.UNSENT)) {
                // The remaining writes would probably time out too, and callers need not wait for that.
                backlog.add(plan.affected());
                round.releaseWaiting();
            }
            guard(this::compare);
        }

        private void write(SyncStep step, LocalSnapshot snapshot, Consumer<Boolean> done) {
            Entry entry = Entry.of(step);
            boolean repeated = rejections.of(entry) != null;
            Reply.defer(() -> writer.write(step, remote)).whenDone(outcome -> {
                if (!Tasks.run(TASK, () -> onWritten(step, snapshot, repeated, outcome))) {
                    failed.put(entry, Standing.UNSENT);
                    needsFullSync = true;
                }
                done.accept(!failed.containsKey(entry));
            });
        }

        private void onWritten(SyncStep step, LocalSnapshot snapshot, boolean repeated, Outcome<Nothing> outcome) {
            if (!(outcome instanceof Outcome.Failure<Nothing>(Throwable cause))) {
                journal.succeeded(step);
                persist(accepted(step));
                return;
            }
            boolean outage = Outage.caused(cause);
            failed.put(Entry.of(step), outage ? Standing.UNSENT : Standing.REJECTED);
            if (stopped) {
                return;
            }
            journal.failed(step, cause);
            // The write may have been applied, or it may have been planned from an outdated view.
            if (outage || (!repeated && AclDenial.of(cause) == null && !(step instanceof SyncStep.ReportHealth))) {
                needsFullSync = true;
            }
            if (!outage) {
                rejections.add(step, snapshot, serviceNameOf(step), cause);
            }
        }

        private void end() {
            if (needsFullSync) {
                schedule.roundFailed();
            } else {
                schedule.roundSucceeded();
            }
            onEnd.run();
        }
    }
}
