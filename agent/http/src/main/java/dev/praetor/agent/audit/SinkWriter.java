package dev.praetor.agent.audit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.task.Tasks;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bounded queue of lines, and the thread that writes them to one output. Callers never wait for the output.
 * Thread-safe.
 */
final class SinkWriter implements AutoCloseable {

    static final int MAX_QUEUED_BYTES = 16 * 1024 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger("agent.audit");

    /** The pause between writes. Waking the thread for each line would cost more than encoding the line. */
    private static final long PAUSE_NANOS = 10_000_000;

    private static final long REPORT_INTERVAL_NANOS = 60_000_000_000L;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final String name;
    private final AuditOutput output;
    private final LongConsumer dropped;
    private final Thread thread;

    @GuardedBy("this")
    private List<byte[]> queue = new ArrayList<>();

    /** Includes the lines that are being written. */
    @GuardedBy("this")
    private long queuedBytes;

    @GuardedBy("this")
    private long overflowed;

    @GuardedBy("this")
    private boolean closed;

    // Confined to the thread.
    private long unreported;
    private long reportedNanos = System.nanoTime() - REPORT_INTERVAL_NANOS;

    private SinkWriter(String name, AuditOutput output, LongConsumer dropped) {
        this.name = name;
        this.output = output;
        this.dropped = dropped;
        this.thread = Thread.ofPlatform().name("audit").daemon().unstarted(this::run);
    }

    /**
     * @param dropped receives the number of lines that were lost to a full queue or a failed write
     */
    static SinkWriter start(String name, AuditOutput output, LongConsumer dropped) {
        SinkWriter writer = new SinkWriter(name, output, dropped);
        writer.thread.start();
        return writer;
    }

    /** Queues a line, or drops it if the queue is full. */
    void offer(byte[] line) {
        if (!enqueue(line)) {
            dropped.accept(1);
        }
    }

    private synchronized boolean enqueue(byte[] line) {
        if (closed || queuedBytes + line.length > MAX_QUEUED_BYTES) {
            overflowed++;
            return false;
        }
        if (queue.isEmpty()) {
            notifyAll();
        }
        queue.add(line);
        queuedBytes += line.length;
        return true;
    }

    private void run() {
        try (output) {
            for (List<byte[]> lines = take(); !lines.isEmpty(); lines = take()) {
                write(lines);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (IOException | InterruptedException e) {
            Tasks.failed("audit", e);
        }
    }

    /** Waits for lines. Returns none once the writer is closed and the queue is empty. */
    private synchronized List<byte[]> take() throws InterruptedException {
        while (queue.isEmpty() && !closed) {
            wait();
        }
        List<byte[]> lines = queue;
        queue = new ArrayList<>();
        return lines;
    }

    private void write(List<byte[]> lines) {
        int written = 0;
        try {
            while (written < lines.size()) {
                written += output.write(lines.subList(written, lines.size()));
            }
        } catch (IOException | RuntimeException e) {
            dropped.accept(lines.size() - written);
            report(lines.size() - written, e instanceof IOException failed ? FileErrors.reason(failed) : e.toString());
        }
        long rejected = release(lines.stream().mapToLong(line -> line.length).sum());
        if (rejected > 0) {
            report(rejected, "the queue reached its limit of " + MAX_QUEUED_BYTES + " bytes");
        }
    }

    /** Frees room in the queue, and returns the number of lines that did not fit since the last call. */
    private synchronized long release(long bytes) {
        queuedBytes -= bytes;
        long rejected = overflowed;
        overflowed = 0;
        return rejected;
    }

    /** Logs lost lines at most once a minute. */
    private void report(long lines, String reason) {
        unreported += lines;
        long now = System.nanoTime();
        if (now - reportedNanos >= REPORT_INTERVAL_NANOS) {
            LOG.atError()
                    .addKeyValue("sink", name)
                    .addKeyValue("events", unreported)
                    .addKeyValue("error", reason)
                    .log("dropped audit events");
            unreported = 0;
            reportedNanos = now;
        }
    }

    /** Waits until the queue is written, but gives up on an output that is stuck. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        try {
            if (!thread.join(CLOSE_TIMEOUT)) {
                LOG.atError().addKeyValue("sink", name).log("timed out writing the remaining audit events");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
