package dev.praetor.server;

import dev.praetor.base.reply.Outcome;
import dev.praetor.model.feature.Feature;
import dev.praetor.server.feature.FeatureGate;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.operator.AutopilotTable;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Enables receipts in a cluster that has just elected its first leader, because it has no earlier release to return to.
 * This must be the first leader task, so that it sees the state before the others write. Owned by the leader's executor.
 */
final class NewCluster implements LeaderTask {

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** A cluster that starts with an older server must not lose its downgrade when that server is upgraded later. */
    private static final int ATTEMPTS = 10;

    private final FeatureGate features;
    private final TaskSchedule schedule;

    NewCluster(FeatureGate features, TaskSchedule schedule) {
        this.features = features;
        this.schedule = schedule;
    }

    @Override
    public void start(long term) {
        if (isUnused(features.snapshot())) {
            enable(ATTEMPTS);
        }
    }

    /** Every earlier leader has stored autopilot's settings or registered the servers. */
    private static boolean isUnused(StateSnapshot state) {
        return state.floor() == 0
                && AutopilotTable.read(state) == null
                && state.table(CatalogTables.SERVICES).rows().size() == 0;
    }

    private void enable(int attemptsLeft) {
        Executor callbacks = schedule.callbacks();
        features.use(Feature.RECEIPTS).whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<Void> && attemptsLeft > 1) {
                callbacks.execute(() -> schedule.after(RETRY_DELAY, () -> enable(attemptsLeft - 1)));
            }
        });
    }

    @Override
    public void restored(long term) {}

    @Override
    public void stop() {
        schedule.cancel();
    }
}
