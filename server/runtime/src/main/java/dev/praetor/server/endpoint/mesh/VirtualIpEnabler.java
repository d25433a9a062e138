package dev.praetor.server.endpoint.mesh;

import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.mesh.VirtualIps;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enables virtual IPs once the cluster uses the mesh, and assigns them to earlier
 * registrations in batches. It has no timer while there is nothing to do. State is owned by the leader's executor.
 */
final class VirtualIpEnabler implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final Consensus consensus;
    private final VirtualIpActivation activation;
    private final TaskSchedule schedule;
    private final Executor executor;

    /** Whether a commit must start an attempt. Also read on the apply thread. */
    private volatile boolean idle;

    private long term;
    private String lastError = "";

    VirtualIpEnabler(ServerContext context, Executor executor) {
        this.consensus = context.consensus();
        this.activation = new VirtualIpActivation(context);
        this.schedule = new TaskSchedule(context.timers(), executor);
        this.executor = executor;
    }

    /** Called on the apply thread after each commit. */
    void committed(StateSnapshot state) {
        if (idle && VirtualIps.needsEnabling(state)) {
            executor.execute(() -> {
                if (idle) {
                    attempt();
                }
            });
        }
    }

    @Override
    public void start(long newTerm) {
        term = newTerm;
        attempt();
    }

    @Override
    public void stop() {
        idle = false;
        schedule.cancel();
    }

    private void attempt() {
        // Set before the state is read, so that no commit is missed.
        idle = true;
        if (activation.isDue(consensus.snapshot())) {
            idle = false;
            Executor callbacks = schedule.callbacks();
            consensus
                    .apply(VirtualIpActivation.ENABLE, term)
                    .whenDone(outcome -> callbacks.execute(() -> finished(Submission.error(outcome))));
        }
    }

    private void finished(String error) {
        if (error.isEmpty()) {
            attempt();
        } else {
            if (!error.equals(lastError)) {
                lastError = error;
                LOG.atWarn().addKeyValue("error", error).log("cannot assign virtual IPs yet, will retry");
            }
            schedule.after(RETRY, this::attempt);
        }
    }
}
