package dev.praetor.consensus.jraft.storage;

import dev.praetor.consensus.jraft.storage.WriteAheadFile.Append;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Replays the write-ahead log of a closed database. Confined to one thread.
 *
 * <p>A broken append at the end is <em>torn</em>: a crash may have interrupted it, and the {@link Mark} decides whether
 * it is missed. Each append is synced before the next one starts, so a broken append before another one was
 * acknowledged. That is a <em>hole</em>. The mark alone would miss holes, because it can be half a minute old after a
 * power failure, or be missing. RocksDB's own recovery does not help either: it takes some holes
 * for the end of the log, and skips the others only together with the rest of their block.
 */
final class WriteAheadLog {
    private final long covered;
    private final NavigableMap<Long, ByteBuffer> entries = new TreeMap<>();
    private final Map<Path, Long> torn = new HashMap<>();

    /** Describes a broken append that nothing has followed so far. */
    private @Nullable String broken;

    private @Nullable String hole;
    private long sequenceBeforeHole;
    private long lowestIndexAfterHole = Long.MAX_VALUE;
    private boolean lostEntries;

    /** @param covered the entries up to this index are not needed */
    WriteAheadLog(long covered) {
        this.covered = covered;
    }

    static WriteAheadLog read(Path directory, long covered) throws IOException {
        WriteAheadLog log = new WriteAheadLog(covered);
        for (Path file : LogDirectory.files(directory, ".log")) {
            try (SeekableByteChannel channel = Files.newByteChannel(file)) {
                log.replay(file, new WriteAheadFile(channel));
            }
        }
        return log;
    }

    /** Call with the oldest file first. */
    void replay(Path path, WriteAheadFile file) {
        int position = 0;
        while (position < file.size()) {
            Append append = file.appendAt(position);
            if (append.intact()) {
                confirmHole();
                apply(append.batch());
                position = append.end();
                continue;
            }
            torn.put(path, (long) position);
            String where = path.getFileName() + " at byte " + position;
            boolean badSector = file.hasBadSectorFrom(position);
            if (badSector) {
                broken = "read error in " + where + " or later";
            } else if (file.hasDataFrom(position)) {
                // Zeros at the end of an older file are only unused space.
                broken = "checksum mismatch in " + where + ", before other entries";
            }
            position = file.resumeAfter(append, sequenceBeforeHole);
            // A bad sector at the end may hide any number of appends.
            if (position < file.size() || badSector) {
                confirmHole();
            }
        }
    }

    private void confirmHole() {
        torn.clear();
        if (broken != null) {
            hole = broken;
            broken = null;
            lostEntries |= !entries.isEmpty();
            lowestIndexAfterHole = Long.MAX_VALUE;
        }
    }

    private void apply(EncodedBatch batch) {
        if (hole == null) {
            sequenceBeforeHole = batch.sequence() + batch.changes().size();
        }
        lostEntries |= batch.shape() != EncodedBatch.Shape.WHOLE;
        for (EncodedBatch.Change change : batch.changes()) {
            switch (change) {
                case EncodedBatch.Put(long index, ByteBuffer entry) -> {
                    lowestIndexAfterHole = Math.min(lowestIndexAfterHole, index);
                    if (index > covered) {
                        entries.put(index, entry);
                    }
                }
                case EncodedBatch.Delete(long from, long to) ->
                    entries.subMap(from, Math.max(from, to)).clear();
            }
        }
    }

    boolean hasHole() {
        return hole != null;
    }

    /**
     * Returns the file that ends in a torn append, if any, and the length of its intact part.
     *
     * @throws IOException if there is a hole, in which case RocksDB must not open the log
     */
    Map<Path, Long> tornAppends() throws IOException {
        if (hole != null) {
            throw new IOException(hole);
        }
        return torn;
    }

    /**
     * Returns the needed entries by index. Raft appends only at the end of its log, so a hole is harmless if the first
     * needed entry, or an earlier one, was appended after it. The tables then hold no needed entry either.
     *
     * @throws IOException if a hole may have added or deleted a needed entry
     */
    NavigableMap<Long, ByteBuffer> entries() throws IOException {
        if (hole != null && (lostEntries || lowestIndexAfterHole - 1 > covered)) {
            throw new IOException(hole);
        }
        return entries;
    }
}
