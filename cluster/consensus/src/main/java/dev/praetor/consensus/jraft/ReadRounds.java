package dev.praetor.consensus.jraft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.rpc.NotLeaderException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Batches reads so that they share one leadership check (Raft dissertation, section 6.4). One round runs at a time.
 * Reads that arrive during a round wait for the next, because a round does not cover writes acknowledged after it
 * started. Thread-safe.
 */
final class ReadRounds {

    private final Supplier<Reply<Boolean>> leadershipCheck;
    private final Supplier<Executor> callerExecutor;
    /** The reads for the next round, by the executor that completes them. */
    @GuardedBy("this")
    private Map<Executor, List<PendingReply<Void>>> waiting = new HashMap<>();

    @GuardedBy("this")
    private boolean running;

    /**
     * Creates the batcher.
     *
     * @param leadershipCheck checks whether this member was the leader at the time of the call
     * @param callerExecutor returns the executor on which to complete the calling thread's read
     */
    ReadRounds(Supplier<Reply<Boolean>> leadershipCheck, Supplier<Executor> callerExecutor) {
        this.leadershipCheck = leadershipCheck;
        this.callerExecutor = callerExecutor;
    }

    /**
     * Completes after a round that started after this call. Fails with {@link NotLeaderException} if that round does
     * not confirm leadership.
     */
    Reply<Void> read() {
        PendingReply<Void> read = new PendingReply<>();
        Executor executor = callerExecutor.get();
        synchronized (this) {
            waiting.computeIfAbsent(executor, _ -> new ArrayList<>()).add(read);
            if (running) {
                return read;
            }
            running = true;
        }
        startRound();
        return read;
    }

    private void startRound() {
        Map<Executor, List<PendingReply<Void>>> round;
        synchronized (this) {
            round = waiting;
            waiting = new HashMap<>();
            running = !round.isEmpty();
        }
        if (!round.isEmpty()) {
            checkLeadership().whenDone(outcome -> finishRound(round, outcome.equals(new Outcome.Success<>(true))));
        }
    }

    /** Fails only the current round on an exception; otherwise later reads would wait forever. */
    private Reply<Boolean> checkLeadership() {
        try {
            return leadershipCheck.get();
        } catch (RuntimeException e) {
            return Reply.failed(e);
        }
    }

    /**
     * Starts the next round only after each event loop has completed its reads. Clients that get a response send their
     * next request meanwhile, which doubles the batch size under load.
     */
    private void finishRound(Map<Executor, List<PendingReply<Void>>> round, boolean confirmed) {
        AtomicInteger remaining = new AtomicInteger(round.size());
        round.forEach((executor, reads) -> {
            run(executor, () -> reads.forEach(read -> finish(read, confirmed)));
            run(executor, () -> {
                if (remaining.decrementAndGet() == 0) {
                    startRound();
                }
            });
        });
    }

    private static void run(Executor executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException stopped) {
            task.run();
        }
    }

    private static void finish(PendingReply<Void> read, boolean confirmed) {
        if (confirmed) {
            read.complete(Outcome.done());
            return;
        }
        read.fail(new NotLeaderException(Statuses.NOT_LEADER));
    }
}
