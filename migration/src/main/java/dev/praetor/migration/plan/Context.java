package dev.praetor.migration.plan;

import dev.praetor.migration.raft.RaftServer;
import dev.praetor.model.migration.ConsulServerLog;
import java.util.List;
import java.util.OptionalLong;

/**
 * The parts that all phases share.
 *
 * @param self Praetor's leader
 */
record Context(RaftServer self, Agenda agenda, Ledger ledger, Heartbeats heartbeats, Progress progress) {

    private static final long TIMEOUT_NOW_TIMEOUT = 500;

    static int majority(List<ConsulServerLog> servers) {
        return servers.size() / 2 + 1;
    }

    Scope newScope() {
        return new Scope(agenda);
    }

    long now() {
        return agenda.now();
    }

    /** Sends TimeoutNow to the first candidate that responds. */
    void startElection(Scope scope, List<ConsulServerLog> candidates, Runnable next) {
        if (candidates.isEmpty()) {
            next.run();
            return;
        }
        Call.Action timeoutNow = effects -> effects.timeoutNow(candidates.getFirst());
        scope.call(
                TIMEOUT_NOW_TIMEOUT,
                timeoutNow.asOperation(),
                _ -> next.run(),
                _ -> startElection(scope, candidates.subList(1, candidates.size()), next));
    }

    /**
     * Commits the phase that ends the pause, and then the length of the pause.
     *
     * @param pausedAt empty if an earlier leader began the pause, which is then reported as 0
     */
    void endPause(String phase, OptionalLong pausedAt, Runnable next) {
        ledger.commitPhase(phase, 0, () -> ledger.commitPhase(phase, now() - pausedAt.orElse(now()), next));
    }
}
