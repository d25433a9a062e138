package dev.praetor.migration.standby;

import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.migration.MigrationUpdate;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.LeaderWrites;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.migration.MigrationStateModule;
import dev.praetor.state.operator.AutopilotTable;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the phase {@code standby} in a new cluster. Owned by the leader's executor. */
final class StandbyInitializer implements LeaderTask {
    static final String HAS_DATA = "migration.from_consul is set, but this server's cluster already has data;"
            + " remove the setting, or start the standbys with empty data directories";

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.migration");
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Consensus consensus;
    private final Timers timers;
    private final Executor executor;
    private long currentTerm;

    StandbyInitializer(Consensus consensus, Timers timers, Executor executor) {
        this.consensus = consensus;
        this.timers = timers;
        this.executor = executor;
    }

    /** An ordinary cluster's first leader registers itself and configures autopilot; a standby's stores the phase. */
    static boolean hasOwnData(StateSnapshot state) {
        return MigrationStateModule.read(state) == null
                && (AutopilotTable.read(state) != null
                        || state.table(CatalogTables.NODES).rows().size() > 0);
    }

    @Override
    public void start(long term) {
        currentTerm = term;
        initialize(term);
    }

    private void initialize(long term) {
        StateSnapshot state = consensus.snapshot();
        if (term != currentTerm || MigrationStateModule.read(state) != null || hasOwnData(state)) {
            return;
        }
        new LeaderWrites(consensus)
                .write(
                        term,
                        MigrationStateModule.MIGRATION,
                        MigrationUpdate.INITIALIZE,
                        LOG,
                        "failed to store the migration phase",
                        _ -> timers.schedule(RETRY_DELAY, () -> executor.execute(() -> initialize(term))));
    }

    @Override
    public void stop() {
        currentTerm = 0;
    }
}
