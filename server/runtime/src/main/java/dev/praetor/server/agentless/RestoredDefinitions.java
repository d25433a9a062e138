package dev.praetor.server.agentless;

import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.PruneDefinitions;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.agentless.CheckDefinitions;
import dev.praetor.state.agentless.StoredDefinition;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.Command;
import dev.praetor.state.lifecycle.AgentlessCommands;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the restored definitions of checks that were deleted by Consul, which does not know about
 * definitions. Owned by the leader's executor.
 */
public final class RestoredDefinitions implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.agentless");
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final int MAX_BATCH = 1024;

    private final Consensus consensus;
    private final TaskSchedule schedule;
    private boolean warned;

    public RestoredDefinitions(Consensus consensus, Timers timers, Executor executor) {
        this.consensus = consensus;
        this.schedule = new TaskSchedule(timers, executor);
    }

    @Override
    public void start(long term) {
        StateSnapshot state = consensus.snapshot();
        if (!CheckDefinitions.existIn(state)) {
            return;
        }
        List<String> orphans = orphans(state);
        if (orphans.isEmpty()) {
            return;
        }
        Executor callbacks = schedule.callbacks();
        consensus
                .apply(new Command(AgentlessCommands.PRUNE, new PruneDefinitions(orphans)), term)
                .whenDone(outcome -> callbacks.execute(() -> proposed(term, Submission.error(outcome))));
    }

    private static List<String> orphans(StateSnapshot state) {
        return CheckDefinitions.all(state).stream()
                .map(StoredDefinition::checkId)
                .filter(id -> CatalogReads.check(state, Agentless.NODE, id) == null)
                .limit(MAX_BATCH)
                .toList();
    }

    private void proposed(long term, String error) {
        if (!error.isEmpty() && !warned && consensus.leadership().leading()) {
            warned = true;
            LOG.atWarn().addKeyValue("error", error).log("cannot remove the definitions of deleted checks; retrying");
        }
        schedule.after(RETRY_DELAY, () -> start(term));
    }

    @Override
    public void stop() {
        warned = false;
        schedule.cancel();
    }
}
