package dev.praetor.migration.plan;

import dev.praetor.base.reply.Outcome;
import dev.praetor.migration.raft.RaftServer;
import dev.praetor.model.migration.ConsulServerStatus;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationStatus;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/**
 * The migration during one term of Praetor's leader; the package description explains the protocol. Its inputs are
 * move requests, the outcomes of calls and the time. Its outputs are calls. The owner must not use it from two threads
 * at once, and discards it when the term ends.
 */
public final class Migration {

    private final Scheduler scheduler;
    private final Context context;
    private final Progress progress = new Progress();
    private final FollowerSync followers;
    private boolean movingBack;
    private boolean dryRun;

    /** Resumes from the record that earlier leaders committed. */
    public Migration(RaftServer self, MigrationRecord record, long now) {
        scheduler = new Scheduler(now);
        context = new Context(
                self, scheduler, new MigrationStore(new Scope(scheduler), record), new Heartbeats(scheduler), progress);
        followers = new FollowerSync(context);
        switch (record.phase()) {
            case MigrationRecord.SEALING -> {
                progress.enter("seal");
                new Sealing(context, followers, OptionalLong.empty()).recover();
            }
            case MigrationRecord.ACTIVE -> followers.startAbove(record.term());
            case MigrationRecord.UNSEALING -> {
                movingBack = true;
                progress.enter("unseal");
                new Unsealing(context, OptionalLong.empty()).start();
            }
            default -> {}
        }
    }

    /**
     * Starts an operation, unless it is already running or done. It has finished once {@link #isBusy} is false.
     *
     * @return false if a different operation is running
     */
    public boolean submit(MoveRequest move, long now) {
        if (isBusy()) {
            return move.back() == movingBack && move.dryRun() == dryRun;
        }
        scheduler.advance(now);
        movingBack = move.back();
        dryRun = move.dryRun();
        progress.rehearsed(0);
        if (move.back() != record().phase().equals(MigrationRecord.ACTIVE)) {
            progress.succeed();
        } else if (move.back()) {
            new Handback(context, move, followers).start();
        } else {
            new Takeover(context, move, followers).start();
        }
        return true;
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
        return new MigrationStatus(record().phase(), pauseMs, servers, progress.step(), progress.error());
    }

    private MigrationRecord record() {
        return context.store().record();
    }
}
