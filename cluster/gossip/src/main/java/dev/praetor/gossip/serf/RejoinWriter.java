package dev.praetor.gossip.serf;

import java.io.IOException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;

/**
 * Writes to the serf snapshot in order, on a thread that may block. After a failed write the full state is written
 * again. {@link #append} and {@link #replace} are called on the pool's thread; everything else runs on the executor,
 * one task at a time.
 */
final class RejoinWriter {

    private final RejoinFile file;
    private final Executor executor;
    private final SerfMetrics metrics;
    private final Logger log;
    private volatile boolean failed;

    /** @param executor runs one task at a time, in order */
    RejoinWriter(RejoinFile file, Executor executor, SerfMetrics metrics, Logger log) {
        this.file = file;
        this.executor = executor;
        this.metrics = metrics;
        this.log = log;
    }

    /** Returns whether a write failed, so that the whole file must be rewritten. */
    boolean hasFailed() {
        return failed;
    }

    void append(String lines, boolean sync) {
        run(() -> file.append(lines, sync), metrics::appended);
    }

    void replace(String text) {
        run(() -> file.replace(text), metrics::compacted);
    }

    private void run(Action action, DurationRecorder measure) {
        executor.execute(() -> {
            long begin = System.nanoTime();
            try {
                action.run();
                failed = false;
            } catch (IOException cause) {
                failed = true;
                log.error("serf: Failed to update snapshot: {}", String.valueOf(cause));
            }
            measure.took((System.nanoTime() - begin) / 1e6);
        });
    }

    /** A disk operation. */
    private interface Action {
        void run() throws IOException;
    }

    /** Records a duration in milliseconds. */
    private interface DurationRecorder {
        void took(double milliseconds);
    }
}
