package dev.praetor.consensus.jraft.storage;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import dev.praetor.consensus.ConsensusStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * The result of reading and verifying a closed {@link RocksLog}.
 *
 * @param terms the first index of each term in the log, mapped to that term
 * @param configurations the configuration entries, in order
 * @param tornAppends the write-ahead log that ends in an incomplete append, if any, with the length of its intact part
 * @param hasWriteAheadLog whether a write-ahead log exists, as it always does once the database has been opened
 * @param obsolete null unless the log is readable only after the snapshot; the other components then describe that part
 */
public record LogContents(
        NavigableMap<Long, Long> terms,
        Position last,
        List<LogEntry> configurations,
        Map<Path, Long> tornAppends,
        boolean hasWriteAheadLog,
        @Nullable Obsolete obsolete) {
    public static final LogContents EMPTY =
            new LogContents(Collections.emptyNavigableMap(), Position.NONE, List.of(), Map.of(), false, null);

    /** An error in the entries that a snapshot covers. */
    public record Obsolete(long snapshotIndex, String error) {}

    /** Returns the term of an entry, or 0 if the log lacks it. */
    public long term(long index) {
        Map.Entry<Long, Long> term = index > last.index() ? null : terms.floorEntry(index);
        return term == null ? 0 : term.getValue();
    }

    /** Returns the voters of the latest configuration after an index, or an empty list if there is none. */
    public List<String> votersAfter(long index) {
        return configurations.isEmpty() || configurations.getLast().getId().getIndex() <= index
                ? List.of()
                : Mark.votersOf(configurations.getLast());
    }

    /**
     * Reads a log without changing it. One that was never created is empty.
     *
     * @param snapshot the last entry of the verified snapshot
     * @throws ConsensusStartException if the log is inaccessible, or an entry after the snapshot cannot be read
     */
    public static LogContents read(Path directory, Position snapshot) {
        try {
            boolean hasWriteAheadLog = !LogDirectory.files(directory, ".log").isEmpty();
            if (!Files.notExists(directory.resolve("CURRENT"))) {
                return scan(directory, snapshot, hasWriteAheadLog);
            }
            if (hasWriteAheadLog || !LogDirectory.files(directory, ".sst").isEmpty()) {
                throw new IOException("its file CURRENT is missing");
            }
            return EMPTY;
        } catch (RocksDBException | IOException cause) {
            throw Remedies.failure(
                    "cannot open the Raft log in " + directory, Remedies.explain(cause, directory), Remedies.REBUILD);
        }
    }

    private static LogContents scan(Path directory, Position snapshot, boolean hasWriteAheadLog)
            throws IOException, RocksDBException {
        try {
            Scan all = new Scan();
            Map<Path, Long> torn = StoredEntries.readAll(directory, all);
            return new LogContents(all.terms, all.last, all.configurations, torn, hasWriteAheadLog, null);
        } catch (RocksDBException | IOException cause) {
            if (snapshot.index() == 0 || !Remedies.isDamage(Remedies.explain(cause, directory))) {
                throw cause;
            }
            Scan needed = new Scan();
            StoredEntries.readAfter(directory, snapshot.index(), needed);
            // A crash during an install can leave entries that do not continue the snapshot.
            if (needed.terms.values().stream().anyMatch(term -> term < snapshot.term())) {
                throw cause;
            }
            Obsolete obsolete = new Obsolete(snapshot.index(), Remedies.describe(cause));
            return new LogContents(
                    needed.terms, needed.last, needed.configurations, Map.of(), hasWriteAheadLog, obsolete);
        }
    }

    /**
     * Reads the entries that continue a snapshot, and stops silently at the first that is missing or damaged. For a log
     * that {@link #read} rejects, call it on {@link #EMPTY}.
     */
    public void replay(Path directory, Position snapshot, Consumer<LogEntry> sink) {
        AtomicReference<Position> previous = new AtomicReference<>(snapshot);
        LogDirectory.Sink verified = (index, value) -> {
            LogEntry entry = StoredEntries.decode(index, value);
            Position before = Objects.requireNonNull(previous.getAndSet(Position.of(entry)));
            if (index != before.index() + 1 || entry.getId().getTerm() < before.term()) {
                throw new IOException("entry " + index + " does not continue " + before);
            }
            sink.accept(entry);
        };
        try {
            if (obsolete == null) {
                StoredEntries.readUntilGap(directory, snapshot.index(), verified);
            } else {
                StoredEntries.readAfter(directory, snapshot.index(), verified);
            }
        } catch (RocksDBException | IOException unreadable) {
            // The caller knows from the audit where the log should have ended.
        }
    }

    /** Verifies and summarizes consecutive entries. */
    private static final class Scan implements LogDirectory.Sink {
        final NavigableMap<Long, Long> terms = new TreeMap<>();
        final List<LogEntry> configurations = new ArrayList<>();
        Position last = Position.NONE;

        @Override
        public void accept(long index, byte[] value) throws IOException {
            if (!terms.isEmpty() && index != last.index() + 1) {
                throw new IOException("entries " + (last.index() + 1) + " to " + (index - 1) + " are missing");
            }
            LogEntry entry = StoredEntries.decode(index, value);
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                configurations.add(entry);
            }
            if (terms.isEmpty() || entry.getId().getTerm() != last.term()) {
                terms.put(index, entry.getId().getTerm());
            }
            last = Position.of(entry);
        }
    }
}
