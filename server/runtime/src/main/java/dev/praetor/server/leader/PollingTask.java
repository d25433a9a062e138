package dev.praetor.server.leader;

import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A leader task that compares the state with a goal at an interval, and proposes one command at a time to reach it.
 * State is owned by the leader's executor.
 */
public final class PollingTask implements LeaderTask {

    /** Called on the leader's executor, and never while its previous command is in flight. */
    @FunctionalInterface
    public interface Planner {

        /** Returns the next command, or null if there is nothing to do. */
        @Nullable
        Command next(StateSnapshot state);
    }

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    private final Consensus consensus;
    private final TaskSchedule schedule;
    private final Duration interval;
    private final String failure;
    private final Planner planner;
    private boolean leading;
    private long term;
    private String lastError = "";

    /** @param failure the log message for a command that fails */
    public PollingTask(
            Consensus consensus, Timers timers, Executor executor, Duration interval, Planner planner, String failure) {
        this.consensus = consensus;
        this.schedule = new TaskSchedule(timers, executor);
        this.interval = interval;
        this.planner = planner;
        this.failure = failure;
    }

    @Override
    public void start(long newTerm) {
        leading = true;
        term = newTerm;
        poll();
    }

    @Override
    public void stop() {
        leading = false;
        schedule.cancel();
    }

    private void poll() {
        if (!leading) {
            return;
        }
        Command command = planner.next(consensus.snapshot());
        if (command == null) {
            schedule.after(interval, this::poll);
            return;
        }
        Executor callbacks = schedule.callbacks();
        consensus
                .apply(command, term)
                .whenDone(outcome -> callbacks.execute(() -> finished(Submission.error(outcome))));
    }

    private void finished(String error) {
        if (!error.isEmpty() && !error.equals(lastError)) {
            LOG.atWarn().addKeyValue("error", error).log(failure);
        }
        lastError = error;
        schedule.after(interval, this::poll);
    }
}
