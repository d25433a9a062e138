package dev.praetor.server.journal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.protocol.settings.HistorySettings;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal's background work: watching the disk, evicting, expiring and erasing records, and moving a journal from
 * memory back to disk. Thread-safe; its lock lets one round run at a time.
 */
final class Maintenance {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.history");

    /** The number of records that an erasure rewrites while it holds the journal's lock. */
    private static final int ERASE_BATCH = 512;

    /** The free space at which dropped records are copied back. The margin keeps them from being dropped again. */
    private static final long AMPLE_FREE_BYTES = 2 * JournalDirectory.RESERVE;

    private final Journal journal;
    private final HistorySettings settings;
    private final @Nullable JournalDirectory directory;
    private final ExpiryClock clock;
    private final Evictor evictor;

    @GuardedBy("this")
    private boolean verified;

    /** Whether the segments that were dropped before the start have been purged. */
    @GuardedBy("this")
    private boolean purgedAll;

    @GuardedBy("this")
    private boolean stopped;

    Maintenance(Journal journal, HistorySettings settings, @Nullable JournalDirectory directory, ExpiryClock clock) {
        this.journal = journal;
        this.settings = settings;
        this.directory = directory;
        this.clock = clock;
        evictor = new Evictor(journal, settings);
    }

    /** Runs one round, and returns whether another should follow at once. Blocks. */
    synchronized boolean run() {
        if (stopped) {
            return false;
        }
        if (directory != null) {
            manageDisk(directory);
        }
        SegmentStore store = journal.store();
        try {
            boolean unfinished = evictor.run(store);
            if (!verified) {
                verified = true;
                store.verify();
            }
            expire();
            List<Manifest.Rule> erasures = erase(store);
            purge(store, !erasures.isEmpty());
            forget(store, erasures);
            return unfinished;
        } catch (StoreException failure) {
            journal.failed(store, failure);
        } catch (HistoryException storeFailed) {
            // The view has reported the failure, which schedules another round.
        }
        return false;
    }

    /** Returns a sample of the keys in the journal. Does not wait for the current round. */
    List<NameFilter> samples() {
        return evictor.samples();
    }

    /** Waits for the current round and prevents further ones. */
    synchronized void stop() {
        stopped = true;
    }

    private void manageDisk(JournalDirectory disk) {
        if (!(journal.store() instanceof MemoryStore)) {
            long free = disk.freeBytes();
            if (free < JournalDirectory.RESERVE) {
                journal.shed(JournalDirectory.RESERVE - free);
            } else if (free >= AMPLE_FREE_BYTES) {
                journal.update(writer -> writer.lowDisk = false);
            }
            return;
        }
        SegmentStore abandoned = journal.takeAbandoned();
        if (abandoned != null) {
            abandoned.close();
        }
        RocksStore fresh = null;
        try {
            disk.clear();
            if (disk.freeBytes() >= JournalDirectory.RESERVE) {
                fresh = disk.open();
                journal.moveTo(fresh);
                LOG.atInfo().addKeyValue("path", disk).log("the history journal is on disk again");
            }
        } catch (StoreException failure) {
            LOG.atDebug()
                    .addKeyValue("path", disk)
                    .addKeyValue("error", failure.getMessage())
                    .log("the history journal stays in memory");
            if (fresh != null) {
                fresh.close();
            }
        }
    }

    @GuardedBy("this")
    private void expire() {
        long cutoff = clock.confirmedNow(settings.maxAge()).toEpochMilli()
                - settings.maxAge().toMillis();
        for (Section section : Section.ALL) {
            HistoryRecord expired = journal.view().lastExpired(section, cutoff);
            if (expired != null) {
                journal.update(writer -> writer.expire(section, expired));
            }
        }
    }

    /**
     * Removes dropped segments from the files. A rewrite leaves a copy of each value in a dropped segment, and a restart
     * forgets which ones are left, so the first erasure purges them all.
     */
    @GuardedBy("this")
    private void purge(SegmentStore store, boolean erasing) {
        boolean all = erasing && !purgedAll;
        List<Manifest.IdRange> dropped = new ArrayList<>();
        journal.update(writer -> dropped.addAll(writer.takeUnpurged(all)));
        for (Manifest.IdRange range : dropped) {
            // A purge is slow, and the slack for eviction is limited.
            evictor.run(store);
            store.purge(range.first(), range.last());
        }
        purgedAll |= all;
    }

    /** Removes completed erasures from the manifest, unless a new store has salvaged the values meanwhile. */
    @SuppressWarnings("ReferenceEquality") // stores have identity
    private void forget(SegmentStore store, List<Manifest.Rule> erasures) {
        journal.update(writer -> {
            if (writer.store == store && writer.manifest.erasures.removeAll(erasures)) {
                store.save(writer.manifest);
            }
        });
    }

    /**
     * Readers already hide erased values. This removes them from the store, including from expired records, and returns
     * the erasures.
     */
    private List<Manifest.Rule> erase(SegmentStore store) {
        Manifest manifest = journal.view().manifest();
        for (Manifest.Rule erasure : manifest.erasures) {
            for (Segment segment : manifest.section(Section.of(erasure.kind())).segments) {
                if (segment.firstIndex() <= erasure.through() && erase(store, segment, erasure)) {
                    evictor.forget(segment);
                    store.purge(segment.id(), segment.id());
                }
            }
        }
        return manifest.erasures;
    }

    /** Returns whether the segment has any record that the erasure covers. */
    @SuppressWarnings("ReferenceEquality") // stores have identity
    private boolean erase(SegmentStore store, Segment segment, Manifest.Rule erasure) {
        List<Term> terms = erasure.selection().kinds().stream()
                .sorted()
                .map(kind -> Term.name(kind, erasure.names()))
                .toList();
        Range remaining = Range.of(0, erasure.through(), false);
        boolean found = false;
        while (true) {
            List<HistoryRecord> batch = new ArrayList<>();
            store.scan(segment.id(), terms, remaining, record -> {
                if (erasure.covers(record)) {
                    batch.add(erasure.erase(record));
                }
                return batch.size() < ERASE_BATCH;
            });
            if (batch.isEmpty()) {
                return found;
            }
            found = true;
            journal.update(writer -> {
                if (writer.store == store
                        && writer.manifest.section(Section.of(erasure.kind())).segments.stream()
                                .anyMatch(each -> each.id() == segment.id())) {
                    store.replace(segment.id(), batch);
                }
            });
            remaining = remaining.resumeAfter(Position.of(batch.getLast()));
        }
    }
}
