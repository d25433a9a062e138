package dev.praetor.migration.plan;

import dev.praetor.model.operator.RaftStats;
import java.math.BigInteger;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The log, snapshots and state of a Consul server, with the behavior of hashicorp/raft 1.7 that a migration can observe:
 * it remembers only two configurations, installs any snapshot, and keeps its cached last entry when it does.
 *
 * <p>Unlike the library, it matches a snapshot's index even after later entries. Otherwise one lost response can damage
 * a follower's log without any migration.
 */
final class ModelLog {

    /** A write, a configuration, or a leader's first entry if it has neither. */
    record Entry(long index, long term, Writes.@Nullable Write write, List<String> voters) {}

    record Snapshot(long index, long term, List<String> voters, BigInteger state) {}

    record Position(long index, long term) {
        boolean isAfter(Position other) {
            return term != other.term ? term > other.term : index > other.index;
        }
    }

    private record Configuration(long index, List<String> voters) {}

    /** Whether installing a snapshot empties the log store, as with the WAL backend but not with BoltDB. */
    private final boolean wal;

    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private Snapshot newestOnDisk;
    private Position lastEntry = new Position(0, 0);
    private Position lastSnapshot = new Position(0, 0);
    private Configuration committed = new Configuration(0, List.of());
    private Configuration latest = committed;
    private BigInteger state = BigInteger.ZERO;
    private long applied;
    private long stateIndex;

    ModelLog(List<String> voters, boolean wal) {
        this.wal = wal;
        newestOnDisk = new Snapshot(1, 1, voters, BigInteger.ZERO);
        entries.put(1L, new Entry(1, 1, null, voters));
        reload();
    }

    /** Forgets everything that is not on disk. */
    void reload() {
        load(newestOnDisk);
        lastEntry = entries.isEmpty()
                ? new Position(0, 0)
                : new Position(entries.lastKey(), entries.lastEntry().getValue().term());
        for (long index = applied + 1; index <= lastEntry.index(); index++) {
            configure(require(index));
        }
    }

    /** Applies the whole log, and replaces it with a snapshot that has new voters, as {@code peers.json} does. */
    void recover(List<String> voters) {
        reload();
        commit(last().index(), _ -> {});
        newestOnDisk = new Snapshot(last().index(), last().term(), voters, state);
        entries.clear();
    }

    /** Deletes the data, and bootstraps a new cluster unless there are no voters. */
    void wipe(List<String> voters) {
        entries.clear();
        newestOnDisk = new Snapshot(0, 0, List.of(), BigInteger.ZERO);
        if (!voters.isEmpty()) {
            entries.put(1L, new Entry(1, 1, null, voters));
        }
    }

    void takeSnapshot() {
        Position position = stored(stateIndex);
        if (position != null && stateIndex > lastSnapshot.index() && stateIndex >= committed.index()) {
            lastSnapshot = position;
            newestOnDisk = new Snapshot(stateIndex, position.term(), committed.voters(), state);
        }
    }

    void install(Snapshot snapshot) {
        if (!new Position(newestOnDisk.index(), newestOnDisk.term())
                .isAfter(new Position(snapshot.index(), snapshot.term()))) {
            newestOnDisk = snapshot;
        }
        load(snapshot);
        if (wal) {
            entries.clear();
        }
    }

    boolean append(Position previous, List<Entry> batch) {
        if (previous.index() > 0
                && !previous.equals(previous.index() == last().index() ? last() : at(previous.index()))) {
            return false;
        }
        for (Entry entry : batch) {
            if (entry.index() <= lastEntry.index()) {
                Entry existing = entries.get(entry.index());
                if (existing == null) {
                    return false;
                }
                if (existing.term() == entry.term()) {
                    continue;
                }
                entries.tailMap(entry.index()).clear();
                if (entry.index() <= latest.index()) {
                    latest = committed;
                }
            }
            if (wal && !entries.isEmpty() && entries.lastKey() + 1 != entry.index()) {
                return false;
            }
            entries.put(entry.index(), entry);
            lastEntry = new Position(entry.index(), entry.term());
            configure(entry);
        }
        return true;
    }

    void commit(long index, Consumer<Entry> onWrite) {
        long limit = Math.min(index, last().index());
        if (latest.index() <= limit) {
            committed = latest;
        }
        while (applied < limit) {
            Entry entry = require(++applied);
            if (entry.write() != null) {
                state = state.setBit(entry.write().id());
                stateIndex = applied;
                onWrite.accept(entry);
            }
        }
    }

    /** Returns the entries after an index, or null if some are missing. */
    @Nullable
    List<Entry> after(long index) {
        List<Entry> tail = List.copyOf(entries.tailMap(index, false).values());
        return tail.size() == last().index() - index ? tail : null;
    }

    @Nullable
    Position at(long index) {
        return index == lastSnapshot.index() ? lastSnapshot : stored(index);
    }

    Position last() {
        return lastEntry.index() >= lastSnapshot.index() ? lastEntry : lastSnapshot;
    }

    RaftStats stats() {
        return new RaftStats("", lastEntry.term(), lastEntry.index());
    }

    List<String> voters() {
        return latest.voters();
    }

    Snapshot newestOnDisk() {
        return newestOnDisk;
    }

    BigInteger state() {
        return state;
    }

    long stateIndex() {
        return stateIndex;
    }

    long applied() {
        return applied;
    }

    boolean hasStableVoters() {
        return latest.equals(committed);
    }

    private void load(Snapshot snapshot) {
        state = snapshot.state();
        applied = snapshot.index();
        stateIndex = applied;
        lastSnapshot = new Position(snapshot.index(), snapshot.term());
        latest = new Configuration(snapshot.index(), snapshot.voters());
        committed = latest;
    }

    private void configure(Entry entry) {
        if (!entry.voters().isEmpty()) {
            committed = latest;
            latest = new Configuration(entry.index(), entry.voters());
        }
    }

    private @Nullable Position stored(long index) {
        Entry entry = entries.get(index);
        return entry == null ? null : new Position(index, entry.term());
    }

    private Entry require(long index) {
        Writes.check(entries.containsKey(index), "Consul panics on a gap in its log");
        return Objects.requireNonNull(entries.get(index));
    }
}
