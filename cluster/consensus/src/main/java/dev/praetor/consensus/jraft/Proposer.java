package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.core.BatchAppender;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.Task;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.CommandCodec;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Proposal;
import dev.praetor.consensus.jraft.rpc.FollowerHealth;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Turns proposals into log entries and appends them in batches. Appends run on the thread that sends entries to the
 * followers, so the requests leave while another thread syncs the leader's log. Thread-safe.
 */
final class Proposer {

    private final BatchAppender appender;
    private final ScheduledExecutorService executor;
    private final FollowerHealth followers;
    private final GroupCommit batches;
    private final Set<ProposalClosure> inFlight = ConcurrentHashMap.newKeySet();
    private final AtomicLong largeCommands = new AtomicLong();

    Proposer(NodeImpl node, ScheduledExecutorService executor, FollowerHealth followers) {
        appender = new BatchAppender(node);
        this.executor = executor;
        this.followers = followers;
        batches = new GroupCommit(executor, this::schedule, this::appendBatch);
    }

    void propose(Proposal proposal) {
        ProposalClosure closure = new ProposalClosure(proposal, inFlight, batches);
        byte[] entry = CommandCodec.encode(proposal.command());
        inFlight.add(closure);
        if (entry.length <= Chunks.MAX_UNCHUNKED_SIZE) {
            batches.add(List.of(task(entry, proposal.expectedTerm(), closure)));
            return;
        }
        List<byte[]> chunks = Chunks.split(largeCommands.incrementAndGet(), entry);
        ChunkClosure chunkClosure = new ChunkClosure(closure);
        List<Task> tasks = new ArrayList<>();
        chunks.subList(0, chunks.size() - 1)
                .forEach(chunk -> tasks.add(task(chunk, proposal.expectedTerm(), chunkClosure)));
        tasks.add(task(chunks.getLast(), proposal.expectedTerm(), closure));
        batches.add(tasks);
    }

    /** Returns the number of proposals without a result. */
    int inFlight() {
        return inFlight.size();
    }

    /**
     * Ends all proposals with an unknown outcome. JRaft cannot end them while its disk hangs, because it stores the new
     * term under the lock that appends wait for, and committed commands wait for the apply thread.
     */
    void abandonAll() {
        inFlight.forEach(ProposalClosure::abandon);
    }

    /** Queues a small entry whose result nobody waits for, in order with the proposals. */
    void append(byte[] entry) {
        batches.add(List.of(task(entry, Consensus.ANY_TERM, _ -> {})));
    }

    /** Rejects the proposals that have not been appended, and all later ones. */
    void close() {
        batches.close();
    }

    private static Task task(byte[] entry, long expectedTerm, Closure done) {
        Task task = new Task();
        task.setData(ByteBuffer.wrap(entry));
        task.setDone(done);
        if (expectedTerm != Consensus.ANY_TERM) {
            task.setExpectedTerm(expectedTerm);
        }
        return task;
    }

    private void appendBatch(List<Task> tasks) {
        if (followers.isHealthy()) {
            ReplicatorWakeUps.runInline(() -> appender.append(tasks));
        } else {
            appender.append(tasks);
        }
    }

    /** The shared timers are too coarse for a few milliseconds. */
    private Timers.Timeout schedule(Duration delay, Runnable task) {
        try {
            Future<?> future = executor.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
            return () -> future.cancel(false);
        } catch (RejectedExecutionException stopped) {
            // The member is closing, which rejects the waiting proposals.
            return () -> {};
        }
    }
}
