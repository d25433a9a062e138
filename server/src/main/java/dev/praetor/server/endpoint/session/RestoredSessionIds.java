package dev.praetor.server.endpoint.session;

import dev.praetor.model.feature.Feature;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.server.feature.FeatureGate;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.query.QueryTables;
import dev.praetor.state.session.SessionCase;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Uses {@link Feature#ID_CASE} if a restored snapshot has a lock or prepared query that spells its session's ID in
 * another letter case. Otherwise it would outlive the session. Owned by the leader's executor.
 */
final class RestoredSessionIds implements LeaderTask {

    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private final FeatureGate features;
    private final TaskSchedule schedule;

    RestoredSessionIds(FeatureGate features, TaskSchedule schedule) {
        this.features = features;
        this.schedule = schedule;
    }

    @Override
    public void start(long term) {
        // An upgrade alone must not prevent a downgrade.
    }

    @Override
    public void restored(long term) {
        schedule.cancel();
        useIfNeeded();
    }

    @Override
    public void stop() {
        schedule.cancel();
    }

    private void useIfNeeded() {
        if (features.isOpen(Feature.ID_CASE)) {
            return;
        }
        StateReader state = features.snapshot();
        if (anyDiffers(
                        state,
                        state.table(KeyTables.KEYS)
                                .rows(KeyTables.KEYS_BY_SESSION)
                                .prefix(new byte[0]),
                        DirEntry::session)
                || anyDiffers(
                        state, state.table(QueryTables.QUERIES).rows().prefix(new byte[0]), PreparedQuery::session)) {
            Executor callbacks = schedule.callbacks();
            features.use(Feature.ID_CASE)
                    .whenDone(_ -> callbacks.execute(() -> schedule.after(RETRY_DELAY, this::useIfNeeded)));
        }
    }

    private static <R> boolean anyDiffers(StateReader state, Cursor<R> rows, Function<R, String> session) {
        while (rows.next()) {
            if (SessionCase.differs(state, session.apply(rows.value()))) {
                return true;
            }
        }
        return false;
    }
}
