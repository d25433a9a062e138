package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateBuilder;
import dev.praetor.model.candidate.StoredCandidate;
import dev.praetor.model.candidate.StoredCandidateCodec;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.system.Counter;
import dev.praetor.state.system.Counters;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.OrderedTree;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The table of candidates. An ended candidate stays as its own tombstone, so that its canaries' index never falls. The
 * design note is docs/internals/canaries.md.
 */
public final class Candidates {

    /** By ID. */
    public static final Table<StoredCandidate> TABLE = new Table<>(
            47,
            "candidates",
            ClusterVersion.V4,
            RowCodec.of(StoredCandidateCodec.INSTANCE),
            row -> key(row.candidate().id()),
            row -> row.candidate().modifyIndex());

    /** The order of a candidate's canaries. Like the catalog, it ignores letter case. */
    public static final Comparator<Canary> CANARY_ORDER = Comparator.comparing(
                    (Canary canary) -> Names.lower(canary.node()))
            .thenComparing(canary -> Names.lower(canary.serviceId()));

    /** Followers' reads scan the table, so beyond this size the oldest ended candidates are reaped early. */
    private static final int MAX_ROWS = 256;

    private static final Index<StoredCandidate> ACTIVE =
            TABLE.index(row -> row.candidate().isActive() ? key(row.candidate().id()) : null);

    private Candidates() {}

    public static @Nullable StoredCandidate find(StateReader state, String id) {
        return state.table(TABLE).rows().get(key(id));
    }

    public static List<StoredCandidate> all(StateReader state) {
        return list(state.table(TABLE).rows());
    }

    public static List<StoredCandidate> active(StateReader state) {
        return list(state.table(TABLE).rows(ACTIVE));
    }

    private static List<StoredCandidate> list(OrderedTree<StoredCandidate> rows) {
        return rows.size() == 0 ? List.of() : rows.prefix(new byte[0]).toList();
    }

    public static boolean hasCanary(Candidate candidate, Canary instance) {
        return Collections.binarySearch(candidate.canaries(), instance, CANARY_ORDER) >= 0;
    }

    /** Returns the candidate that an instance reads under a prefix, if any. */
    public static @Nullable StoredCandidate offeredTo(StateReader state, Canary instance, Bytes prefix) {
        for (StoredCandidate row : active(state)) {
            if (row.candidate().changesUnder(prefix) && hasCanary(row.candidate(), instance)) {
                return row;
            }
        }
        return null;
    }

    /** Returns the index at which one of an instance's candidates that overlap a prefix last started or ended, or 0. */
    public static @Unsigned long lastChange(StateReader state, Canary instance, Bytes prefix) {
        @Unsigned long index = 0;
        for (StoredCandidate row : all(state)) {
            if (row.candidate().overlaps(prefix) && hasCanary(row.candidate(), instance)) {
                index = Math.max(index, row.candidate().modifyIndex());
            }
        }
        return index;
    }

    public static void start(Transaction transaction, StoredCandidate row) {
        if (transaction.table(TABLE).rows().size() >= MAX_ROWS) {
            ended(transaction).stream()
                    .mapToLong(Candidate::modifyIndex)
                    .min()
                    .ifPresent(oldest -> reap(transaction, oldest));
        }
        Candidate started = CandidateBuilder.from(row.candidate())
                .createIndex(transaction.index())
                .modifyIndex(transaction.index())
                .build();
        transaction.put(TABLE, new StoredCandidate(started, row.entries(), row.deadline(), row.recorded()));
    }

    /** Gives a final state to the active candidates that match, and drops their changes. */
    public static void endIf(Transaction transaction, String state, Predicate<Candidate> matches) {
        for (StoredCandidate row : active(transaction)) {
            if (matches.test(row.candidate())) {
                end(transaction, row, state);
            }
        }
    }

    /**
     * Marks the candidates whose values a transaction has just stored, so that a job that lost the response can tell its
     * own write from another.
     *
     * @param activeBefore the candidates that were active before the transaction
     */
    public static void markStored(Transaction transaction, List<StoredCandidate> activeBefore) {
        for (StoredCandidate row : activeBefore) {
            if (row.candidate().keys().stream()
                            .allMatch(key -> KeyReads.knownChange(transaction, key) == transaction.index())
                    && hasValues(transaction, row)) {
                end(transaction, row, Candidate.STORED);
            }
        }
    }

    private static boolean hasValues(StateReader state, StoredCandidate row) {
        long present = row.candidate().keys().stream()
                .filter(key -> KeyReads.get(state, key) != null)
                .count();
        return present == row.entries().size()
                && row.entries().stream().allMatch(entry -> {
                    DirEntry stored = KeyReads.get(state, entry.key());
                    return stored != null && Objects.equals(stored.value(), entry.value());
                });
    }

    private static void end(Transaction transaction, StoredCandidate row, String state) {
        Candidate ended = CandidateBuilder.from(row.candidate())
                .state(state)
                .keys(List.of())
                .modifyIndex(transaction.index())
                .build();
        transaction.put(TABLE, new StoredCandidate(ended, List.of(), 0, row.recorded()));
    }

    static List<Candidate> ended(StateReader state) {
        return all(state).stream()
                .map(StoredCandidate::candidate)
                .filter(candidate -> !candidate.isActive())
                .toList();
    }

    /** Removes the candidates that ended up to and including an index, and raises the floor to cover them. */
    static void reap(Transaction transaction, @Unsigned long upTo) {
        for (Candidate candidate : ended(transaction)) {
            if (Long.compareUnsigned(candidate.modifyIndex(), upTo) <= 0) {
                transaction.remove(TABLE, key(candidate.id()));
                Counters.raise(transaction, Counter.KEYS_FLOOR, candidate.modifyIndex());
            }
        }
    }

    private static byte[] key(String id) {
        return new KeyBuilder().text(id).build();
    }
}
