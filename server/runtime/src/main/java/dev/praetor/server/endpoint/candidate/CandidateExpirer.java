package dev.praetor.server.endpoint.candidate;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateTransition;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.candidate.CandidateStateModule;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.Candidates;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Ends the candidates that are no longer renewed. It runs no timer while none is active. Owned by the leader's executor. */
final class CandidateExpirer implements LeaderTask {

    private static final Duration INTERVAL = Duration.ofMillis(500);

    /** The least time that a job gets to reach a new leader. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Consensus consensus;
    private final Clock clock;
    private final Executor executor;
    private final TaskSchedule schedule;

    /** The monotonic time at which to propose each expiry. A renewal changes the command, and so gets a new time. */
    private final Map<CandidateTransition, Long> dueNanos = new HashMap<>();

    private boolean leading;
    private long term;

    CandidateExpirer(Consensus consensus, Clock clock, Timers timers, Executor executor) {
        this.consensus = consensus;
        this.clock = clock;
        this.executor = executor;
        schedule = new TaskSchedule(timers, executor);
    }

    @Override
    public void start(long newTerm) {
        term = newTerm;
        leading = true;
        for (CandidateTransition expiry : expiries()) {
            long left = Math.clamp(expiry.deadline() - clock.wallMillis(), GRACE.toMillis(), Candidate.TTL.toMillis());
            dueNanos.put(expiry, clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(left));
        }
        check();
    }

    @Override
    public void stop() {
        leading = false;
        dueNanos.clear();
        schedule.cancel();
    }

    /** Called on the apply thread. */
    void committed(ChangeSet changes) {
        changes.forEach(Candidates.TABLE, _ -> executor.execute(this::check));
    }

    private void check() {
        if (!leading) {
            return;
        }
        schedule.cancel();
        List<CandidateTransition> expiries = expiries();
        dueNanos.keySet().retainAll(expiries);
        long now = clock.nanoTime();
        for (CandidateTransition expiry : expiries) {
            if (now - dueNanos.computeIfAbsent(expiry, _ -> now + Candidate.TTL.toNanos()) >= 0) {
                // If the command fails, the candidate is still there for the next attempt.
                dueNanos.put(expiry, now + INTERVAL.toNanos());
                consensus
                        .apply(new Command(CandidateStateModule.UPDATE, expiry), term)
                        .whenDone(_ -> {});
            }
        }
        if (!expiries.isEmpty()) {
            schedule.after(INTERVAL, this::check);
        }
    }

    private List<CandidateTransition> expiries() {
        return Candidates.active(consensus.snapshot()).stream()
                .map(row -> new CandidateTransition(
                        row.candidate().id(), row.candidate().prefix(), Candidate.EXPIRED, row.deadline()))
                .toList();
    }
}
