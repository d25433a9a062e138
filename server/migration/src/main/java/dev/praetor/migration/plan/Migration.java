package dev.praetor.migration.plan;

import dev.praetor.base.reply.Outcome;
import dev.praetor.migration.raft.RaftServer;
import dev.praetor.model.migration.ConsulServerStatus;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The migration during one term of Praetor's leader; the package description explains the protocol. Its inputs are
 * move requests, the outcomes of calls and the time. Its outputs are calls. The owner must not use it from two threads
 * at once, and discards it when the term ends.
 */
public final class Migration {

    private static final String RESOLVE = "resolve";

    /** Long enough for the owner to report a refusal before the switch continues. */
    private static final long RESUME_DELAY = 500;

    private final Scheduler scheduler;
    private final Context context;
    private final Progress progress = new Progress();
    private final FollowerSync followers;
    private boolean movingBack;
    private boolean dryRun;

    /** Resumes from the record that earlier leaders committed. */
    public Migration(RaftServer self, MigrationRecord record, long now) {
        scheduler = new Scheduler(now);
        // Only the leader that made the cut had the state at the cut. The next commit stores this outcome.
        MigrationRecord inherited = record.interruptCheck("Praetor's leader changed before the check finished");
        context = new Context(
                self, scheduler, new MigrationStore(scheduler, inherited), new Heartbeats(scheduler), progress);
        followers = new FollowerSync(context);
        resume();
    }

    private void resume() {
        switch (record().phase()) {
            case MigrationRecord.SEALING -> {
                progress.enter("seal");
                new Sealing(context, OptionalLong.empty(), this::finishTakeover).recover();
            }
            case MigrationRecord.ACTIVE -> followers.resume();
            case MigrationRecord.CONFLICT -> progress.fail(MigrationRecord.CONFLICT_ADVICE);
            case MigrationRecord.UNSEALING -> {
                movingBack = true;
                progress.enter("unseal");
                new Unsealing(context, OptionalLong.empty()).start();
            }
            default -> {}
        }
    }

    private void finishTakeover() {
        followers.start(record().term());
        progress.succeed();
    }

    /**
     * Starts an operation, unless it is already running or done. It has finished once {@link #isBusy} is false.
     *
     * @return false if a different operation is running
     */
    public boolean submit(MoveRequest move, long now) {
        if (isBusy()) {
            return !progress.step().equals(RESOLVE) && move.back() == movingBack && move.dryRun() == dryRun;
        }
        if (isIn(MigrationRecord.SEALING) || isIn(MigrationRecord.UNSEALING)) {
            return false;
        }
        scheduler.advance(now);
        movingBack = move.back();
        dryRun = move.dryRun();
        if (isIn(MigrationRecord.CONFLICT)) {
            progress.fail(MigrationRecord.CONFLICT_ADVICE);
        } else if (move.back() != isIn(MigrationRecord.ACTIVE)) {
            progress.succeed();
        } else if (move.back()) {
            progress.begin();
            new Handback(context, move, followers).start();
        } else {
            progress.begin();
            new Takeover(context, move, followers).start();
        }
        return true;
    }

    /**
     * Starts to put one side in charge, from {@code conflict} or from a switch that cannot finish. It has finished once
     * {@link #isBusy} is false.
     *
     * @return the reason if it is refused
     */
    public Optional<String> resolve(boolean keepPraetor, long now) {
        if (isIn(MigrationRecord.STANDBY) || isIn(MigrationRecord.ACTIVE)) {
            return Optional.of("there is nothing to resolve in the phase " + record().phase() + "; use praetor migrate "
                    + (isIn(MigrationRecord.ACTIVE) ? "back" : "run") + " to switch sides");
        }
        if (progress.step().equals(RESOLVE) || !context.store().isIdle()) {
            return Optional.of("the step " + progress.step() + " is in progress; try again");
        }
        context.abandon();
        scheduler.advance(now);
        dryRun = false;
        progress.begin();
        progress.enter(RESOLVE);
        Resolution resolution = new Resolution(context, followers);
        if (keepPraetor) {
            resolution.keepPraetor();
        } else {
            resolution.keepConsul(() -> context.newScope().after(RESUME_DELAY, this::resume));
        }
        return Optional.empty();
    }

    /** Returns false while a new leader's writes must wait, because it has not looked for a conflict yet. */
    public boolean admitsWrites() {
        return followers.watch().admitsWrites();
    }

    public <R> void complete(Call<R> call, Outcome<R> outcome, long now) {
        scheduler.advance(now);
        call.complete(outcome);
        scheduler.advance(now);
    }

    /** Runs the timers that are due. */
    public void advance(long now) {
        scheduler.advance(now);
    }

    /** Returns when to call {@link #advance}, or {@link Long#MAX_VALUE} if there is no timer. */
    public long nextTimer() {
        return scheduler.nextTimer();
    }

    /** Removes and returns the new calls, which may run in parallel. */
    public List<Call<?>> takeCalls() {
        return scheduler.takeCalls();
    }

    public boolean isBusy() {
        return !progress.step().isEmpty();
    }

    public MigrationStatus status() {
        return status(record().pauseMs());
    }

    /** Returns the response to the operation that just finished. */
    public MigrationStatus result() {
        return dryRun ? status(progress.rehearsalMs()) : status();
    }

    private MigrationStatus status(long pauseMs) {
        List<ConsulServerStatus> servers = record().servers().stream()
                .map(server -> new ConsulServerStatus(
                        server.name(), context.heartbeats().reaches(server)))
                .sorted(Comparator.comparing(ConsulServerStatus::name))
                .toList();
        return new MigrationStatus(
                record().phase(),
                pauseMs,
                servers,
                progress.step(),
                progress.error(),
                progress.method(),
                progress.methodReason(),
                progress.rehearsalMs(),
                null,
                record().check());
    }

    private boolean isIn(String phase) {
        return record().phase().equals(phase);
    }

    private MigrationRecord record() {
        return context.store().record();
    }
}
