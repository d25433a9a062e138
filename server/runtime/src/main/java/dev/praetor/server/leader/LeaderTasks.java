package dev.praetor.server.leader;

import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Leadership;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the leader's tasks with a term and stops them with it, and logs leader changes. A task that throws is
 * restarted and does not affect the others. State is owned by the leader's executor, which runs one task at a time.
 */
public final class LeaderTasks {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    private final Executor executor;
    private final Timers timers;
    private final List<LeaderTask> tasks = new ArrayList<>();
    private final List<LeaderTask> raftTasks = new ArrayList<>();
    private final UnaryOperator<String> nodeNames;
    private final LongPredicate runsAll;
    private String knownLeader = "";
    private boolean leading;
    private boolean paused;
    private long term;

    /**
     * @param executor runs the work of all leader tasks, one item at a time
     * @param nodeNames resolves a Raft peer's ID to its node name
     * @param runsAll whether all tasks may run in a term now, and not only the Raft tasks
     */
    public LeaderTasks(Executor executor, Timers timers, UnaryOperator<String> nodeNames, LongPredicate runsAll) {
        this.executor = executor;
        this.timers = timers;
        this.nodeNames = nodeNames;
        this.runsAll = runsAll;
    }

    /**
     * Adds a task during setup, before the first call of {@link #leadership}. Tasks start in the order in which they
     * were added and stop in reverse.
     *
     * @param name identifies the task in the log and in the metric {@code task.failed}
     * @param factory creates the task from the executor that it must use; an exception on that executor restarts it
     */
    public <D extends LeaderTask> D add(String name, Function<Executor, D> factory) {
        SupervisedTask supervised = new SupervisedTask(name, executor, timers);
        D task = factory.apply(supervised.executor());
        supervised.supervise(task);
        tasks.add(supervised);
        return task;
    }

    /** Like {@link #add}, for a task that keeps running while the others are paused. */
    public <D extends LeaderTask> D addRaftTask(String name, Function<Executor, D> factory) {
        D task = add(name, factory);
        raftTasks.add(tasks.getLast());
        return task;
    }

    /** Pauses or resumes the tasks if their condition has changed. Must be called on the leader's executor. */
    public void refresh() {
        if (!leading || paused != runsAll.test(term)) {
            return;
        }
        paused = !paused;
        List<LeaderTask> others =
                tasks.stream().filter(task -> !raftTasks.contains(task)).toList();
        if (paused) {
            others.reversed().forEach(LeaderTask::stop);
        } else {
            others.forEach(task -> task.start(term));
        }
        raftTasks.forEach(task -> task.setPaused(paused));
    }

    private List<LeaderTask> running() {
        return paused ? raftTasks : tasks;
    }

    /** Called when leadership changes; see {@link dev.praetor.consensus.Consensus#onLeadership}. */
    public void leadership(Leadership leadership) {
        executor.execute(() -> onLeadershipChange(leadership));
    }

    /** Called when a restore replaces the state, to which the sessions and members that the tasks track belong. */
    public void stateReplaced() {
        executor.execute(() -> {
            if (leading) {
                running().forEach(task -> task.restored(term));
            }
        });
    }

    private void onLeadershipChange(Leadership leadership) {
        if (leading && !(leadership.leading() && leadership.term() == term)) {
            stop();
        }
        if (leadership.leading() && !leading) {
            leading = true;
            term = leadership.term();
            LOG.info("cluster leadership acquired");
            paused = !runsAll.test(term);
            raftTasks.forEach(task -> task.setPaused(paused));
            running().forEach(task -> task.start(term));
        }
        if (!leadership.leaderId().isEmpty() && !leadership.leaderId().equals(knownLeader)) {
            LOG.atInfo()
                    .addKeyValue("payload", nodeNames.apply(leadership.leaderId()))
                    .log("New leader elected");
        }
        knownLeader = leadership.leaderId();
    }

    private void stop() {
        leading = false;
        running().reversed().forEach(LeaderTask::stop);
        LOG.info("cluster leadership lost");
    }
}
