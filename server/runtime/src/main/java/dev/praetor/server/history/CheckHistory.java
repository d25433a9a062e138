package dev.praetor.server.history;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when checks stopped passing, as observed by this server. A time is exact only if the server was online when
 * the change was committed. For changes made while it was offline, or older than its history, the time is an upper
 * bound. Thread-safe.
 */
public final class CheckHistory implements AutoCloseable {

    /** How often the file is written while there are changes. */
    private static final Duration SAVE_INTERVAL = Duration.ofMinutes(1);

    /** Shorter outages are ignored. */
    private static final long MIN_OUTAGE_MILLIS = Duration.ofSeconds(10).toMillis();

    /** How long after an outage the server may still be catching up on missed entries. */
    private static final long CATCH_UP_MILLIS = Duration.ofMinutes(1).toMillis();

    private final Clock clock;
    private final Timers timers;
    private final Executor blocking;
    private final HistoryFile file;
    private final IndexTimes times;
    private final StatusIndexes statuses;

    /** When this server was last online, in epoch milliseconds. It is online while it knows a leader. */
    @GuardedBy("this")
    private long lastOnline;

    /** When the server came back from a long outage, or 0 if it has since caught up. */
    @GuardedBy("this")
    private long recoveredAt;

    @GuardedBy("this")
    private boolean online;

    @GuardedBy("this")
    private boolean proposedLocally;

    @GuardedBy("this")
    private Timers.@Nullable Timeout save;

    @GuardedBy("this")
    private boolean closed;

    /**
     * Loads the history from disk.
     *
     * @param blocking the executor that writes the file
     * @param directory the directory of the Raft log that the indexes refer to; {@code null} if the log is in memory
     */
    public CheckHistory(Clock clock, Timers timers, Executor blocking, @Nullable Path directory) {
        this.clock = clock;
        this.timers = timers;
        this.blocking = blocking;
        this.file = new HistoryFile(directory);
        SavedCheckHistory saved = file.read();
        this.times = new IndexTimes(saved.moments() == null ? List.of() : saved.moments());
        this.statuses = new StatusIndexes(
                saved.statuses() == null ? List.of() : saved.statuses(), saved.known(), saved.floor());
        this.lastOnline = saved.savedMillis();
    }

    /**
     * The time at which a state began.
     *
     * @param exact whether the time is exact rather than an upper bound
     */
    public record Since(long millis, boolean exact) {}

    /** Called when the leader changes or is lost. */
    public synchronized void leadership(Leadership leadership) {
        boolean hasLeader = !leadership.leaderId().isEmpty();
        long millis = clock.wallMillis();
        if (hasLeader && !online && millis - lastOnline > MIN_OUTAGE_MILLIS) {
            recoveredAt = millis;
        }
        if (online) {
            lastOnline = millis;
        }
        online = hasLeader;
    }

    /** Called after a command is applied, before {@link #committed}. */
    public synchronized void applied(boolean local) {
        proposedLocally |= local;
    }

    public synchronized void committed(StateSnapshot state, ChangeSet changes) {
        recordIndex(state.index(), proposedLocally || isUpToDate());
        proposedLocally = false;
        statuses.changed(state, changes);
    }

    public synchronized void replaced(StateSnapshot state) {
        recordIndex(state.index(), false);
        statuses.replaced(state);
    }

    @GuardedBy("this")
    private void recordIndex(@Unsigned long index, boolean exact) {
        times.reached(index, clock.wallMillis(), exact);
        if (save == null && !closed) {
            save = timers.schedule(SAVE_INTERVAL, () -> blocking.execute(this::save));
        }
    }

    @GuardedBy("this")
    private boolean isUpToDate() {
        if (!online) {
            return false;
        }
        if (recoveredAt != 0 && clock.wallMillis() - recoveredAt > CATCH_UP_MILLIS) {
            recoveredAt = 0;
        }
        return recoveredAt == 0;
    }

    private void save() {
        SavedCheckHistory saved;
        synchronized (this) {
            save = null;
            saved = new SavedCheckHistory(
                    times.moments(), statuses.statuses(), statuses.lastIndex(), statuses.floor(), clock.wallMillis());
        }
        file.write(saved);
    }

    /** Returns when a check in the given state entered its current status. */
    public synchronized Since since(HealthCheck check, StateSnapshot state) {
        Long index = statuses.of(check);
        @Unsigned long latest = Math.max(check.raftIndex().modifyIndex(), state.floor());
        Moment instant = times.of(index == null ? latest : index);
        return instant == null
                ? new Since(clock.wallMillis(), false)
                : new Since(instant.millis(), index != null && instant.exact());
    }

    /** Writes the file. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            if (save != null) {
                save.cancel();
            }
        }
        save();
    }
}
