package dev.praetor.server.journal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.StepDetector;
import dev.praetor.consensus.CommitListener;
import dev.praetor.model.history.EraseRequest;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.CommandChanges;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.Stamp;
import dev.praetor.state.modules.StateModules;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One server's history journal. The apply thread appends to it, and any thread reads it through a {@link JournalView}.
 *
 * <p>The journal never fails a write or a start. If its disk fails or holds damaged files, it continues in a small store
 * in memory ({@link JournalStorage}); {@link Maintenance} later moves it back to disk and has the lost records copied
 * from a peer. Thread-safe. The lock is not held during callbacks.
 */
public final class Journal implements CommitListener {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.history");

    /** While copying makes no progress for this long, reads of missing records fail with 410 instead of 503. */
    private static final Duration COPY_PATIENCE = Duration.ofMinutes(5);

    /** While writes arrive, the free space is checked this often. Even a fast disk fills only a few megabytes meanwhile. */
    private static final Duration DISK_CHECK_INTERVAL = Duration.ofMillis(20);

    private final HistorySettings settings;
    private final @Nullable JournalDirectory directory;
    private final Clock clock;
    private final StepDetector clockSteps;
    private final Exclusions exclusions;
    private final Followers followers = new Followers();

    @GuardedBy("this")
    private final JournalStorage storage;

    /** The prefixes that were last passed to the manifest. */
    @GuardedBy("this")
    private @Nullable List<String> excluded;

    private volatile StateSnapshot state = StateModules.SCHEMA.emptyState();
    private volatile @Unsigned long lastRecord;
    private volatile long latestMillis;

    /** Null until Raft has started. */
    private volatile @Nullable Runnable onMaintenanceNeeded;

    private volatile BooleanSupplier alone = () -> true;

    /** Counts erasures and gaps. {@link JournalCopier} discards a page that it requested in an earlier epoch. */
    @GuardedBy("this")
    private long epoch;

    /** When the journal was last complete, lost records or received some. */
    private volatile long progressNanos;

    @GuardedBy("this")
    private long diskCheckedNanos;

    @GuardedBy("this")
    private boolean closed;

    /** Opens the journal, in memory if the directory is null. Never fails. */
    Journal(HistorySettings settings, @Nullable JournalDirectory directory, Clock clock) {
        this.settings = settings;
        this.directory = directory;
        this.clock = clock;
        clockSteps = new StepDetector(clock);
        progressNanos = clock.nanoTime();
        diskCheckedNanos = progressNanos;
        storage = new JournalStorage(settings, directory);
        writer().manifest
                .steps
                .addIfFell(writer().lastRecord, writer().manifest.millis, Long.MAX_VALUE, clockSteps.wallMillis());
        exclusions = new Exclusions(settings.excludePrefixes());
        excludeUnlessReplaying(0);
        lastRecord = writer().lastRecord;
        latestMillis = writer().manifest.millis;
    }

    @GuardedBy("this")
    private JournalWriter writer() {
        return storage.writer();
    }

    @Override
    @SuppressWarnings("GuardedBy") // advance runs the lambda under the lock.
    public void committed(StateSnapshot snapshot, ChangeSet changes) {
        advance(snapshot, () -> {
            @Unsigned long previous = state.index();
            for (CommandChanges command : changes.commands()) {
                if (isNew(command.index(), command.command(), previous)) {
                    exclude();
                    writer().record(command, clock);
                    epoch += command.command().request() instanceof EraseRequest ? 1 : 0;
                }
                exclusions.follow(command);
                previous = command.index();
            }
        });
    }

    @Override
    @SuppressWarnings("GuardedBy") // advance runs the lambda under the lock.
    public void restored(StateSnapshot snapshot, Command command) {
        advance(snapshot, () -> {
            exclusions.follow(snapshot);
            if (isNew(snapshot.index(), command, state.index())) {
                writer().recordRestore(state.index(), snapshot.index(), command, clock);
            }
        });
    }

    @Override
    @SuppressWarnings("GuardedBy") // record runs the lambda under the lock.
    public synchronized void abandoned() {
        record(0, () -> restart(0));
    }

    /** At startup, Raft loads its last snapshot, which is usually older than the journal, and replays the rest. */
    @Override
    @SuppressWarnings("GuardedBy") // advance runs the lambda under the lock.
    public void replaced(StateSnapshot snapshot) {
        advance(snapshot, () -> {
            exclusions.follow(snapshot);
            boolean installed = onMaintenanceNeeded != null && snapshot.index() != state.index();
            if (installed || snapshot.index() > writer().manifest.head) {
                restart(snapshot.index());
            }
        });
    }

    /**
     * Whether a command must be recorded, because it is not a replay. An old index with a new time means that the
     * journal belongs to another Raft log, for example because the log was deleted or restored from a backup.
     */
    @GuardedBy("this")
    private boolean isNew(@Unsigned long index, Command command, @Unsigned long previous) {
        if (index > writer().manifest.head) {
            return true;
        }
        Stamp stamp = command.stamp();
        if (stamp == null || stamp.millis() <= writer().manifest.maxMillis) {
            return false;
        }
        LOG.atWarn()
                .addKeyValue("path", directory)
                .log("discarding the history journal, which belongs to another Raft log");
        restart(previous);
        return true;
    }

    /** Sets the excluded prefixes of this server's own files, after a reload. */
    public synchronized void exclude(List<String> prefixes) {
        exclusions.configure(prefixes);
        excludeUnlessReplaying(state.index());
    }

    /** Skips a replay, whose outdated prefixes would erase records that were written after their exclusion ended. */
    @GuardedBy("this")
    private void excludeUnlessReplaying(@Unsigned long index) {
        if (index >= writer().manifest.head) {
            exclude();
        }
    }

    @GuardedBy("this")
    private void exclude() {
        List<String> prefixes = exclusions.current();
        if (!prefixes.equals(excluded)) {
            excluded = prefixes;
            epoch += writer().manifest.exclude(prefixes) ? 1 : 0;
        }
    }

    @GuardedBy("this")
    private void restart(@Unsigned long index) {
        epoch++;
        noteProgress();
        writer().restart(index, clock.wallMillis());
    }

    private void advance(StateSnapshot snapshot, Runnable recording) {
        boolean needsMaintenance;
        synchronized (this) {
            long epochBefore = epoch;
            observeClock();
            if (settings.enabled()) {
                record(snapshot.index(), recording);
            }
            boolean lowDisk = checkDisk(snapshot.index());
            writer().manifest.head = Math.max(writer().manifest.head, snapshot.index());
            excludeUnlessReplaying(snapshot.index());
            latestMillis = writer().manifest.millis;
            lastRecord = settings.enabled() ? writer().lastRecord : snapshot.index();
            state = snapshot;
            needsMaintenance = lowDisk || epoch != epochBefore || writer().needsEviction();
        }
        if (needsMaintenance) {
            requestMaintenance();
        }
        followers.notifyEach();
    }

    /**
     * Returns whether old records must be dropped for lack of space. A burst of writes can fill the disk between two
     * periodic rounds of maintenance, and even while one drops records. The journal then moves to memory at once.
     */
    @GuardedBy("this")
    private boolean checkDisk(@Unsigned long index) {
        long now = clock.nanoTime();
        if (directory == null || storage.isFallback() || now - diskCheckedNanos < DISK_CHECK_INTERVAL.toNanos()) {
            return false;
        }
        diskCheckedNanos = now;
        if (directory.freeBytes() >= JournalDirectory.RESERVE) {
            return false;
        }
        if (directory.isInTheWay()) {
            fallBack(index, new StoreException(JournalStorage.DISK_FULL, null));
        }
        return true;
    }

    /** Records steps of the local clock. Command times miss a step that is shorter than the pause between them. */
    @GuardedBy("this")
    private void observeClock() {
        long step = clockSteps.poll();
        if (step != 0) {
            long now = clockSteps.wallMillis();
            writer().manifest.steps.add(new ClockSteps.Step(writer().lastRecord, now - step, now));
            writer().manifest.millis = Math.min(writer().manifest.millis, now);
        }
    }

    @GuardedBy("this")
    private void record(@Unsigned long index, Runnable recording) {
        try {
            recording.run();
        } catch (RuntimeException | Error failure) {
            if (fallBack(index, failure)) {
                // Retry in memory. The commands that were recorded before the failure are skipped, as in a replay.
                record(index, recording);
            }
        }
    }

    /** Continues in memory. Returns whether the newest records were kept; otherwise there is a gap up to the index. */
    @GuardedBy("this")
    private boolean fallBack(@Unsigned long index, Throwable failure) {
        epoch++;
        boolean kept = storage.fallBack(index, clock.wallMillis(), failure);
        if (!kept) {
            lastRecord = index;
        }
        return kept;
    }

    /** Gives up a store that failed, unless that has happened already. */
    @SuppressWarnings("ReferenceEquality") // stores have identity
    void failed(SegmentStore store, StoreException failure) {
        synchronized (this) {
            if (writer().store != store || closed) {
                return;
            }
            fallBack(state.index(), failure);
        }
        requestMaintenance();
        followers.notifyEach();
    }

    private void requestMaintenance() {
        Runnable request = onMaintenanceNeeded;
        if (request != null) {
            request.run();
        }
    }

    /** Makes all records durable, because Raft is about to drop the log entries that they came from. */
    @Override
    public void beforeSnapshot() {
        SegmentStore store = store();
        update(current -> current.store.save(current.manifest));
        try {
            store.sync();
        } catch (StoreException failure) {
            failed(store, failure);
        }
    }

    /** Returns the time of the last command, in epoch milliseconds, or 0. */
    public long latestMillis() {
        return latestMillis;
    }

    /** Returns the index of the last command that the journal has seen. It trails the published state very briefly. */
    public @Unsigned long index() {
        return state.index();
    }

    /** Returns the index of the newest record or gap. A reader that has seen this index is up to date. */
    public @Unsigned long lastRecordIndex() {
        return lastRecord;
    }

    /** Completes once a condition on the journal holds, usually on the apply thread. Cancelable. */
    public Reply<Boolean> when(BooleanSupplier condition) {
        return followers.when(condition);
    }

    /** Returns the current contents. Reading them may block on the disk, so never do that on an event loop. */
    public synchronized JournalView view() {
        observeClock();
        if (Section.ALL.stream().noneMatch(this::isIncomplete)) {
            noteProgress();
        }
        Manifest manifest = writer().manifest.copy();
        if (!settings.enabled()) {
            manifest.restart(state.index(), Long.MAX_VALUE);
        }
        SegmentStore store = writer().store;
        return new JournalView(
                state, manifest, store, clockSteps.wallMillis(), settings.enabled(), new JournalView.Source() {
                    @Override
                    public @Unsigned long floor(Section section) {
                        return currentFloor(section);
                    }

                    @Override
                    public Evictions evictions() {
                        return currentEvictions();
                    }

                    @Override
                    public @Nullable List<Segment> segmentsAfterRemovalOf(Segment segment) {
                        return Journal.this.segmentsAfterRemovalOf(store, segment);
                    }

                    @Override
                    public boolean expectsCopy(Section section) {
                        return (manifest.section(section).incomplete || isIncomplete(section))
                                && !alone.getAsBoolean()
                                && clock.nanoTime() - progressNanos < COPY_PATIENCE.toNanos();
                    }

                    @Override
                    public void failed(StoreException failure) {
                        Journal.this.failed(store, failure);
                    }
                });
    }

    private synchronized @Unsigned long currentFloor(Section section) {
        return writer().manifest.section(section).floor;
    }

    private synchronized Evictions currentEvictions() {
        return writer().manifest.section(Section.KEYS).evictions;
    }

    @SuppressWarnings("ReferenceEquality") // stores have identity
    private synchronized @Nullable List<Segment> segmentsAfterRemovalOf(SegmentStore store, Segment segment) {
        List<Segment> segments = writer().manifest.section(Section.KEYS).segments;
        if (segments.stream().anyMatch(each -> each.id() == segment.id())) {
            return null;
        }
        if (writer().store != store) {
            throw new StoreException("the store was replaced", null);
        }
        return List.copyOf(segments);
    }

    private synchronized boolean isIncomplete(Section section) {
        return writer().manifest.section(section).incomplete || storage.isFallback();
    }

    void noteProgress() {
        progressNanos = clock.nanoTime();
    }

    /** Whether there is room for more of a section's older records. */
    synchronized boolean acceptsCopy(Section section) {
        return writer().acceptsCopy(section);
    }

    /** Called once Raft has started. The listener must not block. */
    void start(Runnable maintenanceNeeded, JournalPeers peers) {
        alone = peers::isAlone;
        onMaintenanceNeeded = maintenanceNeeded;
    }

    /** Whether the start left work that should not wait for the first periodic round. */
    synchronized boolean needsMaintenance() {
        return epoch != 0 || storage.isFallback() || writer().needsEviction();
    }

    synchronized SegmentStore store() {
        return writer().store;
    }

    /** Returns a copy of the section of keys as it is stored, which a view may show only part of. */
    synchronized SectionLog keys() {
        return writer().manifest.section(Section.KEYS).copy();
    }

    synchronized long epoch() {
        return epoch;
    }

    /** Changes the journal under its lock. */
    void update(Consumer<JournalWriter> change) {
        SegmentStore store;
        StoreException failure;
        synchronized (this) {
            if (closed) {
                return;
            }
            store = writer().store;
            try {
                change.accept(writer());
                latestMillis = writer().manifest.millis;
                return;
            } catch (StoreException cause) {
                failure = cause;
            }
        }
        failed(store, failure);
    }

    /** Drops old records to free some bytes on the disk. */
    @SuppressWarnings("GuardedBy") // update runs the lambda under the lock.
    void shed(long bytes) {
        update(current -> {
            current.lowDisk = true;
            long dropped = current.shed(bytes);
            if (dropped > 0) {
                epoch++;
                LOG.atWarn()
                        .addKeyValue("path", directory)
                        .addKeyValue("bytes", dropped)
                        .log("the disk is nearly full; dropped the oldest history records");
            }
        });
    }

    /** Returns a failed store that the caller must close, or null. */
    synchronized @Nullable SegmentStore takeAbandoned() {
        return storage.takeAbandoned();
    }

    /**
     * Moves the records from memory to an empty store.
     *
     * @throws StoreException if that fails, in which case nothing has changed
     */
    synchronized void moveTo(SegmentStore target) {
        storage.moveTo(target);
        epoch++;
    }

    /** Saves and closes the journal. Idempotent. */
    void close() {
        beforeSnapshot();
        synchronized (this) {
            closed = true;
        }
        store().close();
        SegmentStore failed = takeAbandoned();
        if (failed != null) {
            failed.close();
        }
    }
}
