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
 * The migration during one term of Praetor's leader. Its inputs are orders, the outcomes of calls and the time; its
 * outputs are calls. The owner must not use it from two threads at once, and discards it when the term ends.
 *
 * <p>Safety does not depend on timing. Praetor accepts writes only in the phase {@code active}, which it enters after
 * a majority of Consul's servers is sealed, and leaves before any is unsealed. A sealed server neither campaigns nor
 * votes.
 */
public final class Migration {

    private final Agenda agenda;
    private final Context context;
    private final Progress progress = new Progress();
    private final Following following;
    private boolean movingBack;
    private boolean dryRun;

    /** Resumes from the record that earlier leaders committed. */
    public Migration(RaftServer self, MigrationRecord record, long now) {
        agenda = new Agenda(now);
        context = new Context(self, agenda, new Ledger(new Scope(agenda), record), new Heartbeats(agenda), progress);
        following = new Following(context);
        switch (record.phase()) {
            case MigrationRecord.SEALING -> {
                progress.enter("seal");
                new Sealing(context, following, OptionalLong.empty()).recover();
            }
            case MigrationRecord.ACTIVE -> following.startAbove(record.term());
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
    public boolean submit(Order order, long now) {
        if (isBusy()) {
            return order.back() == movingBack && order.dryRun() == dryRun;
        }
        agenda.advance(now);
        movingBack = order.back();
        dryRun = order.dryRun();
        progress.rehearsed(0);
        if (order.back() != record().phase().equals(MigrationRecord.ACTIVE)) {
            progress.succeed();
        } else if (order.back()) {
            new Handback(context, order, following).start();
        } else {
            new Takeover(context, order, following).start();
        }
        return true;
    }

    public <R> void complete(Call<R> call, Outcome<R> outcome, long now) {
        agenda.advance(now);
        call.complete(outcome);
        agenda.advance(now);
    }

    /** Runs the timers that are due. */
    public void advance(long now) {
        agenda.advance(now);
    }

    /** Returns when to call {@link #advance}, or {@link Long#MAX_VALUE} if there is no timer. */
    public long nextTimer() {
        return agenda.nextTimer();
    }

    /** Removes and returns the new calls, which may run in parallel. */
    public List<Call<?>> takeCalls() {
        return agenda.takeCalls();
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
        return context.ledger().record();
    }
}
