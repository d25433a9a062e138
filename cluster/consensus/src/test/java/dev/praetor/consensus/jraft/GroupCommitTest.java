package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.Task;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.consensus.Commands;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Proposal;
import dev.praetor.consensus.Submission;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupCommitTest {

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final Queue<Runnable> executor = new ArrayDeque<>();
    private final List<List<Task>> appended = new ArrayList<>();
    private GroupCommit batches = new GroupCommit(executor::add, timers, appended::add);

    private Task propose() {
        Task task = new Task();
        Proposal proposal = new Proposal(Commands.set("key", "value"), Consensus.ANY_TERM);
        task.setDone(new ProposalClosure(proposal, new HashSet<>(), batches));
        batches.add(List.of(task));
        return task;
    }

    private static void apply(Task task) {
        ((ProposalClosure) task.getDone()).applied(new Submission.Applied(1, null));
    }

    private static Submission result(Task task) {
        return Commands.await(((ProposalClosure) task.getDone()).proposal().reply());
    }

    /** Runs the executor's tasks and returns the batches that were appended since the last call. */
    private List<List<Task>> newBatches() {
        while (!executor.isEmpty()) {
            executor.remove().run();
        }
        List<List<Task>> result = List.copyOf(appended);
        appended.clear();
        return result;
    }

    @Test
    void aSingleWriterNeverWaits() {
        for (int write = 0; write < 3; write++) {
            Task task = propose();
            assertThat(newBatches()).containsExactly(List.of(task));
            apply(task);
        }
        assertThat(timers.waiting()).isZero();
    }

    @Test
    void collectsProposalsUntilTheWholePreviousBatchCompletes() {
        List<Task> first = List.of(propose(), propose());
        assertThat(newBatches()).containsExactly(first);
        List<Task> second = List.of(propose(), propose(), propose());
        apply(first.getFirst());
        assertThat(newBatches()).isEmpty();
        apply(first.getLast());
        assertThat(newBatches()).containsExactly(second);
    }

    @Test
    void stopsWaitingForASlowBatch() {
        Task first = propose();
        assertThat(newBatches()).hasSize(1);
        propose();
        apply(first);
        assertThat(newBatches()).hasSize(1);

        // The timer that is already running was started for the first batch.
        Task third = propose();
        timers.advance(GroupCommit.CHECK_INTERVAL);
        assertThat(newBatches()).isEmpty();
        timers.advance(GroupCommit.CHECK_INTERVAL);
        assertThat(newBatches()).containsExactly(List.of(third));
    }

    @Test
    void sendsFullBatchesAtOnceAndInOrder() {
        propose();
        assertThat(newBatches()).hasSize(1);
        List<Task> tasks =
                Stream.generate(this::propose).limit(GroupCommit.FULL_BATCH + 1).toList();
        assertThat(newBatches()).containsExactly(tasks.subList(0, GroupCommit.FULL_BATCH), List.of(tasks.getLast()));
    }

    @Test
    void closingRejectsWaitingAndLaterProposals() {
        Task waiting = propose();
        batches.close();
        assertThat(result(waiting)).isInstanceOf(Submission.NotAccepted.class);
        assertThat(result(propose())).isInstanceOf(Submission.NotAccepted.class);
        assertThat(newBatches()).isEmpty();
    }

    @Test
    void rejectsProposalsWhenTheExecutorHasStopped() {
        batches = new GroupCommit(
                _ -> {
                    throw new RejectedExecutionException();
                },
                timers,
                appended::add);
        assertThat(result(propose())).isInstanceOf(Submission.NotAccepted.class);
    }
}
