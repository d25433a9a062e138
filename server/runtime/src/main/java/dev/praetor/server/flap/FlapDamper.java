package dev.praetor.server.flap;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Submission;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.Ticket;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.state.Applied;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CheckKey;
import dev.praetor.state.catalog.ListChecksInState;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.receipt.Skipped;
import dev.praetor.state.schema.Schema;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Enforces {@link ServicePolicy#FLAP_WINDOW} on every command that the leader proposes. Thread-safe.
 *
 * <p>A <i>report</i> is a write of a check's status and output. When a check turns critical for the third time within
 * the window, a <i>hold</i> begins: the damper rewrites each report to critical before it reaches the log, so the log
 * holds only ordinary commands. The hold ends once the check has not been reported critical for a whole window.
 *
 * <p>Agents do not repeat a report that was accepted, so the damper itself writes the latest one when a hold ends. A
 * hold's timer exists only in the leader's memory. An election or a restore therefore ends all holds, and the latest
 * reports then come from {@link HeldReports}.
 */
public final class FlapDamper extends ForwardingConsensus {
    private static final Duration SWEEP_INTERVAL = Duration.ofMillis(500);

    /** Keeps the end of a mass failure from crowding out other writes. */
    private static final int MAX_EXPIRIES_PER_SWEEP = 1_024;

    private static final HeldReports.Report UNKNOWN_REPORT =
            new HeldReports.Report(HealthCheck.CRITICAL, "The flap hold has ended; waiting for the next report");

    private final Schema schema;
    private final Clock clock;
    private final Timers timers;
    private final Executor executor;
    private final CheckQueue queue;
    private final FlapTable table = new FlapTable(HeapShare.HELD_REPORTS.bytes());
    private final AtomicBoolean sweepScheduled = new AtomicBoolean();

    /** Whether the next sweep must look for holds from an earlier term or a snapshot. */
    private final AtomicBoolean inheriting = new AtomicBoolean();

    /** @param executor ends holds, and starts the writes that had to wait */
    public FlapDamper(Consensus raft, Schema schema, Clock clock, Timers timers, Executor executor) {
        super(raft);
        this.schema = schema;
        this.clock = clock;
        this.timers = timers;
        this.executor = executor;
        queue = new CheckQueue(executor);
    }

    /** Returns the number of checks that this server holds critical. */
    public long heldChecks() {
        return table.countHeld();
    }

    /** Returns the task that ends the holds left by an earlier leader or a restored snapshot. */
    public LeaderTask leaderTask() {
        return new LeaderTask() {
            @Override
            public void start(long term) {
                inheriting.set(true);
                scheduleSweep();
            }

            @Override
            public void stop() {
                inheriting.set(false);
            }
        };
    }

    @Override
    public Reply<Submission> apply(Command command, long expectedTerm) {
        List<HealthCheck> reports = CheckReports.in(command);
        if (reports.isEmpty() || !leadership().leading()) {
            return super.apply(command, expectedTerm);
        }
        StateSnapshot state = snapshot();
        Set<CheckKey> damped = reports.stream()
                .filter(report -> !DampedWrite.window(state, report).isZero())
                .map(CheckKey::of)
                .collect(Collectors.toSet());
        return damped.isEmpty()
                ? super.apply(command, expectedTerm)
                : queue.submit(damped, () -> applyDamped(command, damped, expectedTerm));
    }

    private Reply<Submission> applyDamped(Command command, Set<CheckKey> checks, long expectedTerm) {
        Leadership leadership = leadership();
        if (!leadership.leading() || (expectedTerm != ANY_TERM && expectedTerm != leadership.term())) {
            return super.apply(command, expectedTerm);
        }
        StateSnapshot state = snapshot();
        DampedWrite write = new DampedWrite(table, state, leadership.term(), clock.nanoTime());
        Command damped = CheckReports.replace(command, write::damp);
        Ticket ticket = command.ticket();
        // A repeat needs a receipt even if it changes nothing, because its original could still be applied.
        boolean skippable = write.holds() && (ticket == null || !ticket.repeat());
        // A trial of KV operations could be as large as a recursive delete.
        Reply<Submission> reply = skippable && !CheckReports.touchesKeys(damped)
                ? applyIfChanging(damped, state, leadership.term())
                : super.apply(damped, expectedTerm);
        return reply.then(submission -> {
            if (!succeeded(submission)) {
                return Reply.of(submission);
            }
            write.commit(snapshot());
            scheduleSweep();
            Reply<Boolean> stored = Reply.of(true);
            for (CheckKey key : checks) {
                Reply<Boolean> next = storeHeldReport(key, leadership.term());
                stored = stored.then(earlier -> next.map(done -> earlier && done));
            }
            // The command itself has taken effect, so it must not be retried automatically.
            return stored.map(
                    done -> done ? submission : new Submission.Unknown("failed to store the status of a held check"));
        });
    }

    /** Makes a check's entry in {@link HeldReports} match the table, and returns whether that succeeded. */
    private Reply<Boolean> storeHeldReport(CheckKey key, long term) {
        StateSnapshot state = snapshot();
        HealthCheck stored = key.find(state);
        FlapTable.Entry entry = stored == null ? null : table.get(term, state, stored);
        Command update = stored != null && entry != null && entry.state().held()
                ? HeldReports.store(state, stored, entry.report())
                : HeldReports.delete(state, key);
        return applyIfPresent(update, term);
    }

    private Reply<Boolean> applyIfPresent(@Nullable Command command, long term) {
        return command == null ? Reply.of(true) : super.apply(command, term).map(FlapDamper::succeeded);
    }

    /** Tries a command on a private copy of the state, and keeps it out of the log if it changes nothing. */
    private Reply<Submission> applyIfChanging(Command command, StateSnapshot state, long term) {
        StateMachine trial = new StateMachine(schema, 0, failure -> Tasks.failed("flap_damping", failure));
        trial.restore(state.with(null));
        Applied tried = trial.apply(state.index() - state.offset() + 1, command);
        if (!tried.changes().isEmpty()) {
            return super.apply(command, term);
        }
        // A deposed leader must not accept the report, because its successor would never see it.
        return readIndex()
                .<Submission>map(_ -> new Submission.Applied(state.index(), tried.result()))
                .otherwise(cause ->
                        Reply.of(new Submission.NotAccepted(ErrorCode.of(cause), String.valueOf(cause.getMessage()))));
    }

    private static boolean succeeded(Submission submission) {
        return submission instanceof Submission.Applied applied
                && !(applied.result() instanceof ApplyError)
                && !(applied.result() instanceof Skipped)
                && !(applied.result() instanceof TxnResponse response && response.errors() != null);
    }

    private void scheduleSweep() {
        if ((inheriting.get() || !table.keys().isEmpty()) && sweepScheduled.compareAndSet(false, true)) {
            timers.schedule(
                    SWEEP_INTERVAL,
                    () -> executor.execute(() -> {
                        Tasks.run("flap_damping", this::sweep);
                        sweepScheduled.set(false);
                        scheduleSweep();
                    }));
        }
    }

    /** A failed write leaves its entry in the table, so the next sweep tries again. */
    private void sweep() {
        Leadership leadership = leadership();
        if (!leadership.leading()) {
            table.keys().forEach(table::remove);
            return;
        }
        if (inheriting.getAndSet(false)) {
            inheritHolds();
        }
        table.keys().stream()
                .filter(key -> isOver(key, leadership.term()) && queue.isIdle(key))
                .limit(MAX_EXPIRIES_PER_SWEEP)
                .forEach(key -> queue.submit(Set.of(key), () -> expire(key)).whenDone(outcome -> {
                    if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                        Tasks.failed("flap_damping", cause);
                    }
                }));
    }

    private void inheritHolds() {
        StateSnapshot state = snapshot();
        HeldReports.keys(state).forEach(table::addVoid);
        // A stored hold may lack its report.
        new ListChecksInState(HealthCheck.CRITICAL, Map.of())
                .run(state).value().stream()
                        .filter(DampedWrite::isHeldRow)
                        .map(CheckKey::of)
                        .forEach(table::addVoid);
    }

    private boolean isOver(CheckKey key, long term) {
        StateSnapshot state = snapshot();
        HealthCheck stored = key.find(state);
        if (stored == null) {
            return true;
        }
        FlapTable.Entry entry = table.get(term, state, stored);
        return entry == null || entry.state().isExpired(clock.nanoTime(), DampedWrite.window(state, stored));
    }

    /** Shows the latest report of a check whose hold is over, and forgets the check. */
    private Reply<Void> expire(CheckKey key) {
        long term = leadership().term();
        if (!isOver(key, term)) {
            return Reply.done();
        }
        StateSnapshot state = snapshot();
        HealthCheck stored = key.find(state);
        return applyIfPresent(stored == null ? null : release(stored, state, term), term)
                .then(released ->
                        released ? applyIfPresent(HeldReports.delete(snapshot(), key), term) : Reply.of(false))
                .then(done -> {
                    if (done) {
                        table.remove(key);
                    }
                    return Reply.done();
                });
    }

    /** Returns the command that replaces a held row with its latest report, or null if the row is not held. */
    private @Nullable Command release(HealthCheck stored, StateSnapshot state, long term) {
        FlapTable.Entry entry = table.get(term, state, stored);
        if (entry == null ? !DampedWrite.isHeldRow(stored) : !entry.state().held()) {
            return null;
        }
        HeldReports.Report latest = entry != null
                ? entry.report()
                : Objects.requireNonNullElse(HeldReports.find(state, stored), UNKNOWN_REPORT);
        return CheckReports.compareAndSet(HealthCheckBuilder.from(stored)
                .status(latest.status())
                .output(latest.output())
                .build());
    }
}
