package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects proposals while the previous batch is being committed. A batch costs every server a disk sync and several
 * thread switches, so fewer batches save most of the cost of a write. A proposal to an idle leader does not wait, and
 * no proposal waits longer than two {@link #CHECK_INTERVAL}s, so that slow networks still get a pipeline. Thread-safe.
 */
final class GroupCommit {

    static final Duration CHECK_INTERVAL = Duration.ofMillis(5);

    /** A batch of this size is sent at once. It is also the most entries that are appended together. */
    static final int FULL_BATCH = 128;

    private final Executor executor;
    private final Timers timers;
    private final Consumer<List<Task>> appender;

    @GuardedBy("this")
    private List<Task> waiting = new ArrayList<>();

    /** The last proposal of the newest batch, until it completes. */
    @GuardedBy("this")
    private @Nullable ProposalClosure awaited;

    @GuardedBy("this")
    private long batches;

    @GuardedBy("this")
    private boolean flushScheduled;

    @GuardedBy("this")
    private boolean checkScheduled;

    @GuardedBy("this")
    private boolean closed;

    /**
     * @param executor runs the appender; must run one task at a time
     */
    GroupCommit(Executor executor, Timers timers, Consumer<List<Task>> appender) {
        this.executor = executor;
        this.timers = timers;
        this.appender = appender;
    }

    /** Queues consecutive log entries. */
    void add(List<Task> tasks) {
        boolean flush;
        synchronized (this) {
            waiting.addAll(tasks);
            flush = claimFlush();
        }
        startFlush(flush);
    }

    /** Called when a proposal is applied or fails. */
    void completed(ProposalClosure proposal) {
        boolean flush = false;
        synchronized (this) {
            if (proposal == awaited) {
                awaited = null;
                flush = claimFlush();
            }
        }
        startFlush(flush);
    }

    /** Fails the waiting proposals and all later ones. */
    void close() {
        synchronized (this) {
            closed = true;
        }
        flush();
    }

    /** Returns whether the caller must start a flush, which it does without the lock. */
    @GuardedBy("this")
    private boolean claimFlush() {
        if (waiting.isEmpty() || (flushScheduled && !closed)) {
            return false;
        }
        if (awaited == null || waiting.size() >= FULL_BATCH || closed) {
            flushScheduled = true;
            return true;
        }
        if (!checkScheduled) {
            checkScheduled = true;
            long batch = batches;
            timers.schedule(CHECK_INTERVAL, () -> stopWaitingFor(batch));
        }
        return false;
    }

    private void stopWaitingFor(long batch) {
        boolean flush;
        synchronized (this) {
            checkScheduled = false;
            if (batch == batches) {
                awaited = null;
            }
            flush = claimFlush();
        }
        startFlush(flush);
    }

    private void startFlush(boolean claimed) {
        if (!claimed) {
            return;
        }
        if (isClosed()) {
            flush();
            return;
        }
        try {
            executor.execute(() -> Tasks.run("raft_append", this::flush));
        } catch (RejectedExecutionException stopped) {
            close();
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private void flush() {
        List<Task> batch;
        boolean rejected;
        synchronized (this) {
            flushScheduled = false;
            if (waiting.isEmpty()) {
                return;
            }
            batch = waiting;
            waiting = new ArrayList<>();
            batches++;
            awaited = batch.getLast().getDone() instanceof ProposalClosure last ? last : null;
            rejected = closed;
        }
        if (rejected) {
            Status status = new Status(RaftError.EPERM, Statuses.ENGINE_NOT_LEADER);
            batch.forEach(task -> task.getDone().run(status));
            return;
        }
        for (int start = 0; start < batch.size(); start += FULL_BATCH) {
            appender.accept(batch.subList(start, Math.min(batch.size(), start + FULL_BATCH)));
        }
    }
}
