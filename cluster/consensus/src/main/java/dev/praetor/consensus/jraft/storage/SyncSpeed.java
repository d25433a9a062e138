package dev.praetor.consensus.jraft.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether a disk is fast enough for an election.
 *
 * <p>A slow disk looks like any other between two writes, so it counts as slow until several writes in a row were fast.
 * An idle member would stay slow forever, so it syncs a scratch file until then. Forgetting after a fixed time would not
 * work: a stalled leader sends no entries that could renew the finding. A fast disk gets no extra writes. Thread-safe.
 */
public final class SyncSpeed {
    /** A voter stores the term and then its vote, and each time syncs a file and its directory. */
    private static final int SYNCS_PER_VOTE = 4;

    private static final int FAST_WRITES_TO_RECOVER = 3;
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private final Path scratchFile;
    private final Supplier<Duration> electionTimeout;
    private final LongSupplier nanoClock;
    private final Executor executor;

    /** When each write in progress began, oldest first. */
    @GuardedBy("this")
    private final Deque<Long> startNanos = new ArrayDeque<>();

    @GuardedBy("this")
    private int missingFastWrites;

    /** Starts with a fast disk. The executor runs writes of the scratch file, which may block forever */
    public SyncSpeed(Path directory, Supplier<Duration> electionTimeout, LongSupplier nanoClock, Executor executor) {
        scratchFile = directory.resolve("sync-test");
        this.electionTimeout = electionTimeout;
        this.nanoClock = nanoClock;
        this.executor = executor;
    }

    /** Runs a synced write on the calling thread. */
    <T> T measure(Supplier<T> write) {
        long start = begin();
        try {
            return write.get();
        } finally {
            end(start);
        }
    }

    synchronized boolean isSlow() {
        return missingFastWrites > 0 || (!startNanos.isEmpty() && isLate(startNanos.getFirst()));
    }

    /** Measures a slow disk again, unless a write is in progress. */
    synchronized void retest() {
        if (missingFastWrites > 0 && startNanos.isEmpty()) {
            executor.execute(this::syncScratchFile);
        }
    }

    private void syncScratchFile() {
        long start = begin();
        try (FileChannel file = FileChannel.open(
                scratchFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            file.write(ByteBuffer.allocate(1));
            file.force(false);
        } catch (IOException cause) {
            // Raft's own writes report a full or broken disk.
            LOG.debug("failed to write {}: {}", scratchFile, cause.getMessage());
        } finally {
            end(start);
        }
    }

    private synchronized long begin() {
        long now = nanoClock.getAsLong();
        startNanos.add(now);
        return now;
    }

    private synchronized void end(long start) {
        startNanos.remove(start);
        missingFastWrites = isLate(start) ? FAST_WRITES_TO_RECOVER : Math.max(0, missingFastWrites - 1);
    }

    private boolean isLate(long start) {
        return nanoClock.getAsLong() - start >= electionTimeout.get().toNanos() / SYNCS_PER_VOTE;
    }
}
