package dev.praetor.server.journal;

import dev.praetor.base.task.SerialExecutor;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.settings.HistorySettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A journal with its background work. Thread-safe. */
public final class JournalService implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Journal journal;
    private final HistorySettings settings;
    private final Maintenance maintenance;
    private final Timers timers;
    private final Executor executor;

    /** A full journal requests rounds constantly, and one that waited for another would block a second thread. */
    private final Executor rounds;

    private final AtomicBoolean queued = new AtomicBoolean();

    private volatile @Nullable JournalCopier copier;
    private volatile Timers.@Nullable Timeout timeout;
    private volatile boolean closed;

    /**
     * Opens the journal. Never fails.
     *
     * @param directory null for a journal in memory
     * @param executor runs the background work, which blocks if the journal is on disk
     */
    public static JournalService open(
            HistorySettings settings,
            @Nullable Path directory,
            Clock clock,
            ExpiryClock expiry,
            Timers timers,
            Executor executor) {
        return new JournalService(
                settings, directory == null ? null : new JournalDirectory(directory), clock, expiry, timers, executor);
    }

    JournalService(
            HistorySettings settings,
            @Nullable JournalDirectory directory,
            Clock clock,
            ExpiryClock expiry,
            Timers timers,
            Executor executor) {
        this.settings = settings;
        this.timers = timers;
        this.executor = executor;
        rounds = SerialExecutor.draining("history_maintenance", executor);
        journal = new Journal(settings, directory, clock);
        maintenance = new Maintenance(journal, settings, directory, expiry);
    }

    /** Deletes a closed journal if the disk is nearly full, and returns whether it did. */
    public static boolean makeRoom(Path directory) {
        JournalDirectory disk = new JournalDirectory(directory);
        if (!disk.isInTheWay()) {
            return false;
        }
        try {
            disk.clear();
            return true;
        } catch (StoreException reportedWhenOpened) {
            return false;
        }
    }

    public Journal journal() {
        return journal;
    }

    /** Returns the key or prefix that dominates the history of keys, if that is nearly full. Does not block. */
    public Optional<HeavyKeys> heavyKeys() {
        Manifest manifest = journal.view().manifest();
        if (manifest.section(Section.KEYS).bytes() < settings.maxBytes() - settings.maxBytes() / 8) {
            return Optional.empty();
        }
        return HeavyKeys.of(maintenance.samples().stream()
                .filter(sample -> !manifest.isExcluded(sample.name(), Long.MAX_VALUE))
                .toList());
    }

    /** Hides the records up to an index, as if they had never existed. For test servers, whose clock is also reset. */
    public void beginAfter(@Unsigned long index, long nowMillis) {
        journal.update(writer -> {
            writer.manifest.origin = index;
            writer.manifest.millis = Math.min(writer.manifest.millis, nowMillis);
        });
    }

    /** Starts the background work once Raft has started, and returns the handler for the RPCs of peers. */
    public JournalCopier start(String self, JournalPeers peers) {
        JournalCopier started = new JournalCopier(journal, self, peers, executor);
        copier = started;
        if (settings.enabled()) {
            journal.start(this::requestRound, peers);
            scheduleRound();
            if (journal.needsMaintenance()) {
                requestRound();
            }
        }
        return started;
    }

    private void scheduleRound() {
        timeout = timers.schedule(INTERVAL, () -> {
            if (!closed) {
                scheduleRound();
                requestRound();
            }
        });
    }

    private void requestRound() {
        if (closed || !queued.compareAndSet(false, true)) {
            return;
        }
        rounds.execute(() -> {
            queued.set(false);
            if (maintenance.run()) {
                requestRound();
            }
            if (!closed) {
                Objects.requireNonNull(copier).run();
            }
        });
    }

    /** Saves and closes the journal. Call it after the last commit. Idempotent. */
    @Override
    public void close() {
        closed = true;
        Timers.Timeout next = timeout;
        if (next != null) {
            next.cancel();
        }
        maintenance.stop();
        journal.close();
    }
}
