package dev.praetor.agent.sync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the writes of one {@link SyncPlan} stage, up to 16 at a time, and reports completion. Thread-safe. */
final class WriteStage {

    private static final int MAX_CONCURRENT_WRITES = 16;

    @GuardedBy("this")
    private final Queue<SyncStep> pending;

    private final Writer writer;
    private final CompletionListener end;

    @GuardedBy("this")
    private int inFlight;

    @GuardedBy("this")
    private boolean running;

    @GuardedBy("this")
    private boolean runAgain;

    @GuardedBy("this")
    private boolean failed;

    @GuardedBy("this")
    private boolean ended;

    /** Called once, when all writes of a stage are done. */
    interface CompletionListener {

        void ended(boolean failed);
    }

    /** Performs one write. */
    interface Writer {

        /** Starts the write and reports once whether it succeeded. */
        void write(SyncStep step, Consumer<Boolean> succeeded);
    }

    WriteStage(List<SyncStep> steps, Writer writer, CompletionListener end) {
        this.pending = new ArrayDeque<>(steps);
        this.writer = writer;
        this.end = end;
    }

    /** Starts writes up to the concurrency limit. Synchronous replies continue the loop instead of recursing. */
    void run() {
        synchronized (this) {
            runAgain = true;
            if (running) {
                return;
            }
            running = true;
        }
        while (shouldContinue()) {
            for (SyncStep step = next(); step != null; step = next()) {
                writer.write(step, this::written);
            }
        }
        endWhenDone();
    }

    private synchronized boolean shouldContinue() {
        running = runAgain;
        runAgain = false;
        return running;
    }

    private synchronized @Nullable SyncStep next() {
        if (inFlight >= MAX_CONCURRENT_WRITES || pending.isEmpty()) {
            return null;
        }
        inFlight++;
        return pending.remove();
    }

    private void written(boolean succeeded) {
        synchronized (this) {
            inFlight--;
            failed |= !succeeded;
        }
        run();
    }

    private void endWhenDone() {
        boolean anyFailed;
        synchronized (this) {
            if (ended || running || inFlight > 0 || !pending.isEmpty()) {
                return;
            }
            ended = true;
            anyFailed = failed;
        }
        end.ended(anyFailed);
    }
}
