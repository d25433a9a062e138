package dev.praetor.migration.plan;

import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.migration.raft.RaftServer;
import dev.praetor.model.migration.ConsulServerLog;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The parts that all phases share.
 *
 * @param self Praetor's leader
 */
record Context(RaftServer self, Scheduler scheduler, MigrationStore store, Heartbeats heartbeats, Progress progress) {

    private static final long CANDIDATE_TIMEOUT = 1_000;

    static int majority(List<ConsulServerLog> servers) {
        return servers.size() / 2 + 1;
    }

    Scope newScope() {
        return new Scope(scheduler);
    }

    /** Ends every step in progress, with its calls, timers and heartbeats. Changes to the record still complete. */
    void abandon() {
        heartbeats.stop();
        scheduler.abandon();
    }

    long now() {
        return scheduler.now();
    }

    /** Returns the message that appends a seal after the given entry. */
    AppendEntries seal(long term, long lastIndex, long lastTerm) {
        return AppendEntries.configuration(term, lastIndex, lastTerm, List.of(self));
    }

    /** Sends TimeoutNow to the first candidate that responds, unless that would depose a leader elected since. */
    void startElection(Scope scope, List<ConsulServerLog> candidates, Runnable next) {
        if (candidates.isEmpty()) {
            next.run();
            return;
        }
        ConsulServerLog candidate = candidates.getFirst();
        Consumer<String> tryNext = _ -> startElection(scope, candidates.subList(1, candidates.size()), next);
        Call.Action timeoutNow = effects -> effects.timeoutNow(candidate);
        scope.call(
                CANDIDATE_TIMEOUT,
                effects -> effects.stats(candidate),
                stats -> {
                    if (stats.lastTerm() > store.record().term()) {
                        next.run();
                    } else {
                        scope.call(CANDIDATE_TIMEOUT, timeoutNow.asOperation(), _ -> next.run(), tryNext);
                    }
                },
                tryNext);
    }

    /**
     * Commits the phase that ends the pause, and then the length of the pause.
     *
     * @param pausedAt empty if an earlier leader began the pause, which is then reported as 0
     */
    void endPause(String phase, OptionalLong pausedAt, Runnable next) {
        store.commitPhase(phase, 0, () -> store.commitPhase(phase, now() - pausedAt.orElse(now()), next));
    }
}
