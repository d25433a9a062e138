package dev.praetor.server.journal;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.settings.HistorySettings;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides where a journal's records are stored. It opens the disk, falls back to a small store in memory if the disk
 * fails, and moves the records back later. Guarded by the journal's lock.
 */
final class JournalStorage {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.history");

    static final String DISK_FULL = "the disk is nearly full, and the Raft log needs the space";

    private final HistorySettings settings;
    private final @Nullable JournalDirectory directory;
    private JournalWriter writer;

    /** A store on disk that has failed and must be closed. */
    private @Nullable SegmentStore abandoned;

    /** Opens the store, in memory if the directory is null. Never fails. */
    JournalStorage(HistorySettings settings, @Nullable JournalDirectory directory) {
        this.settings = settings;
        this.directory = directory;
        writer = open();
    }

    private JournalWriter open() {
        JournalDirectory disk = directory;
        if (disk != null) {
            RocksStore store = null;
            try {
                if (settings.enabled()) {
                    store = disk.open();
                    JournalWriter opened =
                            newWriter(store, Objects.requireNonNullElseGet(store.manifest(), Manifest::new));
                    opened.dropUnlisted(store.segments());
                    return opened;
                }
                disk.clear();
            } catch (StoreException failure) {
                warn(failure);
                abandoned = store;
            }
        }
        return newWriter(new MemoryStore(), new Manifest());
    }

    private JournalWriter newWriter(SegmentStore store, Manifest manifest) {
        long maxBytes = settings.maxBytes();
        long heapShare = HeapShare.HISTORY_IN_MEMORY.bytes();
        if (isFallback(store)) {
            long limit = Math.min(maxBytes, Math.min(JournalWriter.MIN_BYTES, heapShare));
            return new JournalWriter(store, manifest, limit, 0, settings.maxAge());
        }
        long slack = Evictor.slack(maxBytes, directory == null ? heapShare : Evictor.MIN_SLACK);
        return new JournalWriter(store, manifest, maxBytes, slack, settings.maxAge());
    }

    /** Returns the writer of the current store. */
    JournalWriter writer() {
        return writer;
    }

    /** Whether the records are in memory only because the disk has failed. */
    boolean isFallback() {
        return isFallback(writer.store);
    }

    private boolean isFallback(SegmentStore store) {
        return directory != null && store instanceof MemoryStore;
    }

    /** Continues in memory. Returns whether the newest records were kept; otherwise there is a gap up to the index. */
    boolean fallBack(@Unsigned long index, long nowMillis, Throwable failure) {
        if (!(writer.store instanceof MemoryStore)) {
            abandoned = writer.store;
            boolean salvaged = failure instanceof StoreException && salvage();
            abandoned.abandon();
            if (salvaged) {
                LOG.atWarn()
                        .addKeyValue("path", directory)
                        .addKeyValue("error", failure.getMessage())
                        .log("the history journal's disk failed; keeping the newest records in memory");
                return true;
            }
        }
        warn(failure);
        Manifest manifest = writer.manifest.copy();
        manifest.restart(index, nowMillis);
        writer = newWriter(new MemoryStore(), manifest);
        return false;
    }

    private boolean salvage() {
        JournalWriter inMemory = newWriter(new MemoryStore(), writer.manifest.copy());
        try {
            inMemory.salvage(writer.store);
        } catch (RuntimeException unreadable) {
            return false;
        }
        writer = inMemory;
        return true;
    }

    private void warn(Throwable failure) {
        LOG.atWarn()
                .addKeyValue("path", directory)
                .addKeyValue("error", failure instanceof StoreException ? failure.getMessage() : failure.toString())
                .log("discarding the history journal; older records will be copied from another server if one has"
                        + " them");
    }

    /** Returns a failed store that the caller must close, or null. */
    @Nullable
    SegmentStore takeAbandoned() {
        SegmentStore store = abandoned;
        abandoned = null;
        return store;
    }

    /**
     * Moves the records from memory to an empty store.
     *
     * @throws StoreException if that fails, in which case nothing has changed
     */
    void moveTo(SegmentStore target) {
        Manifest manifest = writer.manifest.copy();
        for (Section section : Section.ALL) {
            SectionLog log = manifest.section(section);
            log.forgetHidden();
            for (Segment segment : log.segments) {
                writer.store.scan(segment.id(), List.of(), Range.of(log.floor, manifest.head, false), record -> {
                    target.add(segment.id(), List.of(record));
                    return true;
                });
            }
            // A peer may have the records that did not fit in memory.
            log.incomplete = log.floor != 0;
        }
        target.save(manifest);
        writer = newWriter(target, manifest);
    }
}
