package dev.praetor.consensus.jraft.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.consensus.DiskHealth;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.LeadershipFeed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects disk writes that do not return.
 *
 * <p>A write's age is not the time since it began, because a paused process would then blame its disk. Instead, each
 * timer tick adds a bounded step to the writes in progress. A slow disk completes every write within a few ticks, so
 * it never counts as stalled, however busy it is. Thread-safe.
 */
public final class DiskWatch implements DiskHealth {
    /** The age at which a write of Raft's log, term or vote is stalled. */
    static final Duration SYNC_LIMIT = Duration.ofSeconds(4);

    /** Until its handover, a stalled leader still commits through its followers. */
    private static final Duration HANDOVER_TIME = Duration.ofSeconds(6);

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");
    private static final Duration MAX_STEP = Duration.ofMillis(500);

    private final Path directory;
    private final SyncSpeed speed;
    private final LeadershipFeed feed;
    private final FatalErrorHandler fatal;
    private final Set<Write> writes = ConcurrentHashMap.newKeySet();

    @GuardedBy("this")
    private long lastTickNanos;

    private volatile Duration pending = Duration.ZERO;
    private volatile @Nullable Write stalled;

    /** A write in progress. Close it when the write returns. */
    final class Write implements AutoCloseable {
        private final String operation;
        private final Duration limit;

        /** Guarded by the watch's lock. */
        private Duration age = Duration.ZERO;

        private Write(String operation, Duration limit) {
            this.operation = operation;
            this.limit = limit;
        }

        @Override
        public void close() {
            writes.remove(this);
        }
    }

    public DiskWatch(Path directory, SyncSpeed speed, LeadershipFeed feed, FatalErrorHandler fatal) {
        this.directory = directory;
        this.speed = speed;
        this.feed = feed;
        this.fatal = fatal;
    }

    Write begin(String operation, Duration limit) {
        Write write = new Write(operation, limit);
        writes.add(write);
        return write;
    }

    /** Runs a synced write on the calling thread. */
    <T> T sync(String operation, Supplier<T> write) {
        try (Write _ = begin(operation, SYNC_LIMIT)) {
            return speed.measure(write);
        }
    }

    /** Returns whether the stall has outlasted a handover, so that new writes would only pile up. */
    public boolean rejectsWrites() {
        Write write = stalled;
        return write != null && pending.compareTo(write.limit.plus(HANDOVER_TIME)) >= 0;
    }

    /** Call several times a second. */
    public synchronized void tick(long nowNanos) {
        speed.retest();
        long step = Math.clamp(nowNanos - lastTickNanos, 0, MAX_STEP.toNanos());
        lastTickNanos = nowNanos;
        Duration oldest = Duration.ZERO;
        Write overdue = null;
        for (Write write : writes) {
            write.age = write.age.plusNanos(step);
            if (write.age.compareTo(oldest) > 0) {
                oldest = write.age;
            }
            if (write.age.compareTo(write.limit) >= 0) {
                overdue = write;
            }
        }
        boolean wasStalled = isStalled();
        pending = oldest;
        stalled = overdue;
        if (overdue != null && !wasStalled) {
            LOG.atError()
                    .addKeyValue("operation", overdue.operation)
                    .addKeyValue("path", directory)
                    .log("the disk has stalled; this server is unhealthy until the write completes. Check the disk");
        } else if (overdue == null && wasStalled) {
            feed.override(null);
            LOG.atInfo().addKeyValue("path", directory).log("the disk completes writes again");
        }
    }

    @Override
    public Duration pending() {
        return pending;
    }

    @Override
    public boolean isSlow() {
        return speed.isSlow();
    }

    @Override
    public boolean isStalled() {
        return stalled != null;
    }

    @Override
    public synchronized void bypass(@Nullable Leadership leader) {
        if (isStalled()) {
            feed.override(leader);
        }
    }

    @Override
    public boolean isBypassed() {
        return feed.isOverridden();
    }

    @Override
    public void giveUp() {
        Write write = stalled;
        if (write != null) {
            fatal.fatal(
                    "the disk has stalled for " + pending.toSeconds() + "s (" + write.operation + ", " + directory
                            + "), and the other servers have a quorum without this one; repair the disk and start the"
                            + " server",
                    null);
        }
    }
}
