package dev.praetor.server.replicas;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.model.replicas.Checkpoint;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.snapshot.StateHasher;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.HeapSize;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the state at one checkpoint, in short steps with a pause after each. Thread-safe. A step runs outside the
 * lock, so the apply thread never waits for one.
 */
final class HashJob {
    /** How long the state is kept if nobody requests its hashes. */
    static final Duration START_TIMEOUT = Duration.ofSeconds(10);

    /** How long the state is kept once hashing has started. */
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    private static final Duration PAUSE = Duration.ofMillis(10);

    /** A fraction of a millisecond of work, which a request hardly notices. */
    private static final long MIN_STEP_BYTES = 64 << 10;

    /** A step of some milliseconds, for an operator who waits for the result. */
    private static final long HURRIED_STEP_BYTES = 4 << 20;

    /** A state of a gigabyte or more takes larger steps, so that it finishes in time. */
    private static final long MAX_STEPS = 16_000;

    private final long index;
    private final String checkpoint;
    private final long stepBytes;
    private final long stateIndex;
    private final long stateBytes;
    private final Timers timers;
    private final Executor executor;

    /** The only reference to the state; null once the job has ended. */
    @GuardedBy("this")
    private @Nullable StateHasher hasher;

    @GuardedBy("this")
    private Timers.Timeout deadline = () -> {};

    @GuardedBy("this")
    private boolean started;

    private volatile @Nullable Map<String, String> hashes;
    private volatile String error = "";
    private volatile boolean concluded;
    private volatile boolean hurried;

    /** Owned by the apply thread. */
    private long retainedBytes;

    HashJob(long index, Checkpoint checkpoint, StateSnapshot state, Timers timers, Executor executor) {
        this.index = index;
        this.checkpoint = checkpoint.id();
        this.timers = timers;
        this.executor = executor;
        stateIndex = state.index();
        stateBytes = state.heapBytes();
        stepBytes = Math.max(MIN_STEP_BYTES, state.heapBytes() / MAX_STEPS);
        hasher = new StateHasher(state, checkpoint.salt());
        abortAfter(START_TIMEOUT, "its hashes were requested too late");
    }

    long index() {
        return index;
    }

    String checkpoint() {
        return checkpoint;
    }

    @Nullable
    Map<String, String> hashes() {
        return hashes;
    }

    String error() {
        return error;
    }

    boolean isConcluded() {
        return concluded;
    }

    /** Records that this server needs no more hashes from its peers. */
    void conclude() {
        concluded = true;
    }

    /** Takes larger steps from now on, because somebody is waiting. */
    void hurry() {
        hurried = true;
    }

    boolean isHurried() {
        return hurried;
    }

    /** Returns whether this was the first call. */
    synchronized boolean start() {
        if (started) {
            return false;
        }
        started = true;
        if (hasher != null) {
            abortAfter(TIMEOUT, "hashing took more than " + TIMEOUT.toMinutes() + " minutes");
            scheduleStep();
        }
        return true;
    }

    /** Counts the rows that only the old state still holds, and aborts above the limit. Call on the apply thread. */
    void limitRetention(ChangeSet changes, long maxBytes) {
        if (stateBytes <= maxBytes || hasher() == null) {
            return;
        }
        for (Change<?> change : changes.changes()) {
            retainedBytes += retainedBy(change);
        }
        if (retainedBytes > maxBytes) {
            abort("too much data was overwritten while it was hashing; " + HeapShare.REMEDY);
        }
    }

    private <R> long retainedBy(Change<R> change) {
        R old = change.before();
        return old != null && change.table().indexOf(old) <= stateIndex ? HeapSize.of(old) : 0;
    }

    /** Releases the state. Has no effect on a job that has ended. */
    void abort(String reason) {
        end(null, reason);
    }

    private synchronized void abortAfter(Duration timeout, String reason) {
        deadline.cancel();
        deadline = timers.schedule(timeout, () -> abort(reason));
    }

    private synchronized void end(@Nullable Map<String, String> result, String reason) {
        if (hasher != null) {
            hasher = null;
            hashes = result;
            error = reason;
            deadline.cancel();
        }
    }

    private synchronized @Nullable StateHasher hasher() {
        return hasher;
    }

    private void scheduleStep() {
        if (hasher() == null) {
            return;
        }
        timers.schedule(PAUSE, () -> {
            try {
                executor.execute(this::step);
            } catch (RejectedExecutionException busy) {
                scheduleStep();
            }
        });
    }

    private void step() {
        StateHasher current = hasher();
        if (current == null) {
            return;
        }
        try {
            Map<String, String> result = current.step(hurried ? Math.max(stepBytes, HURRIED_STEP_BYTES) : stepBytes);
            if (result == null) {
                scheduleStep();
            } else {
                end(result, "");
            }
        } catch (RuntimeException | StackOverflowError cause) {
            Tasks.failed("replica_hash", cause);
            abort("hashing failed; see its log");
        }
    }
}
