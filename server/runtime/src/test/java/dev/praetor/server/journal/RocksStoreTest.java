package dev.praetor.server.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.SeedSource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryOp;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Compares the store with a list of records, across block boundaries and crashes. */
final class RocksStoreTest {

    private static final int SEGMENT = 7;
    private static final long MIDDLE = 1_000_000;
    private static final Range ALL = Range.of(0, 2 * MIDDLE, false);

    @TempDir
    Path directory;

    private RocksStore store;
    private Random random = new Random(0);

    @BeforeEach
    void open() {
        store = new RocksStore(directory);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @ParameterizedTest
    @SeedSource(count = 3)
    void scansMatchAListOfTheRecords(long seed) {
        random = new Random(seed);
        List<HistoryRecord> expected = new ArrayList<>(commands(MIDDLE, 1));
        store.add(SEGMENT, expected);
        store.add(SEGMENT - 1, commands(MIDDLE, 300));
        store.add(SEGMENT + 1, commands(MIDDLE, 300));
        store.save(new Manifest());
        List<HistoryRecord> saved = List.copyOf(expected);
        for (int step = 0; step < 60; step++) {
            int count = 1 + random.nextInt(random.nextBoolean() ? 3 : 200);
            switch (random.nextInt(8)) {
                case 0 -> {
                    List<HistoryRecord> older = commands(expected.getFirst().index() - count, count);
                    store.add(SEGMENT, older);
                    expected.addAll(0, older);
                }
                case 1 -> {
                    eraseSome(expected);
                    store.save(new Manifest());
                    saved = List.copyOf(expected);
                }
                case 2 -> {
                    crashAfterFlush();
                    expected = new ArrayList<>(saved);
                }
                default -> {
                    List<HistoryRecord> newer = commands(expected.getLast().index() + 1, count);
                    newer.forEach(record -> store.add(SEGMENT, List.of(record)));
                    expected.addAll(newer);
                }
            }
            assertThat(scan(List.of(), ALL)).isEqualTo(expected);
            for (int query = 0; query < 4; query++) {
                checkRandomQuery(expected);
            }
        }
    }

    @Test
    void aScanSeesEachRecordOnceWhileItsOpenBlockIsStored() {
        List<HistoryRecord> expected = new ArrayList<>(commands(1, 700));
        store.add(SEGMENT, expected);
        List<HistoryRecord> seen = new ArrayList<>();

        store.scan(SEGMENT, List.of(), Range.of(0, 700, true), record -> {
            if (seen.isEmpty()) {
                store.add(SEGMENT, commands(701, 700));
            }
            return seen.add(record);
        });

        assertThat(seen).isEqualTo(expected.reversed());
    }

    @Test
    void aScanSeesTheNewestRecordsWhileOlderOnesAreAdded() {
        List<HistoryRecord> newest = commands(MIDDLE, 3);
        store.add(SEGMENT, newest);
        List<HistoryRecord> older = commands(1, 700);
        Set<List<HistoryRecord>> seen = new HashSet<>();

        // Scans whenever the store takes a record, as another thread could.
        store.add(SEGMENT, new AbstractList<>() {
            @Override
            public HistoryRecord get(int index) {
                seen.add(scan(List.of(), Range.of(MIDDLE - 1, 2 * MIDDLE, false)));
                return older.get(index);
            }

            @Override
            public int size() {
                return older.size();
            }
        });

        assertThat(seen).containsExactly(newest);
        assertThat(scan(List.of(), ALL)).startsWith(older.getFirst()).hasSize(older.size() + newest.size());
    }

    @Test
    void aLookupReadsOnlyTheMatchingStoredRecords() {
        List<HistoryRecord> records = commands(1, 700);
        store.add(SEGMENT, records);
        store.save(new Manifest());

        for (Term term : List.of(key("app/17", false), key("app/1", true), Term.node("node-2"))) {
            assertThat(scan(List.of(term), ALL))
                    .isNotEmpty()
                    .isEqualTo(records.stream().filter(hasAny(List.of(term))).toList());
        }
    }

    @Test
    void aSelectionOfChangesReadsNoHealthTransitions() {
        HistoryRecord drain = check(300, HealthCheck.NODE_MAINTENANCE, HistoryOp.CREATE);
        store.add(
                SEGMENT,
                LongStream.rangeClosed(1, 700)
                        .mapToObj(index -> index == drain.index() ? drain : check(index, "ready", HistoryOp.UPDATE))
                        .toList());
        store.save(new Manifest());
        Set<HistoryKind> kinds = Set.of(HistoryKind.NODE, HistoryKind.SERVICE, HistoryKind.CHECK);

        assertThat(scan(new Selection(kinds, NameFilter.ALL, Set.of(), true).terms(Section.CATALOG), ALL))
                .containsExactly(drain);
    }

    private static HistoryRecord check(long index, String id, HistoryOp op) {
        return new HistoryRecord(
                index, index, HistoryKind.CHECK, Bytes.EMPTY, "n1", id, op, Author.CLUSTER, null, Bytes.of("x"));
    }

    @Test
    void aDroppedSegmentHasNoRecords() {
        store.add(SEGMENT, commands(1, 700));
        store.drop(SEGMENT);
        store.save(new Manifest());

        assertThat(scan(List.of(), ALL)).isEmpty();
    }

    private void crashAfterFlush() {
        store.sync();
        store.closeWithoutFlush();
        open();
    }

    private void eraseSome(List<HistoryRecord> expected) {
        List<HistoryRecord> erased = new ArrayList<>();
        expected.replaceAll(record -> {
            if (record.kind() != HistoryKind.KEY || random.nextInt(50) != 0) {
                return record;
            }
            erased.add(record.erased());
            return erased.getLast();
        });
        store.replace(SEGMENT, erased);
    }

    private void checkRandomQuery(List<HistoryRecord> expected) {
        int from = random.nextInt(expected.size());
        int to = from + random.nextInt(expected.size() - from);
        Range range = new Range(Position.of(expected.get(from)), Position.of(expected.get(to)), random.nextBoolean());
        List<Term> terms = List.of(
                        List.<Term>of(),
                        List.of(key("app/" + random.nextInt(40), false)),
                        List.of(key("app/" + random.nextInt(4), true)),
                        List.of(Term.node("node-1"), key("app/3", false), key("app/4", false)),
                        List.of(Term.node("node-0"), key("app/2", true)))
                .get(random.nextInt(5));
        List<HistoryRecord> inRange = expected.subList(from, to);

        assertThat(scan(terms, range).stream().filter(hasAny(terms)).toList())
                .as("%s in %s", terms, range)
                .isEqualTo((range.newestFirst() ? inRange.reversed() : inRange)
                        .stream().filter(hasAny(terms)).toList());
    }

    private static Predicate<HistoryRecord> hasAny(List<Term> terms) {
        return record -> terms.isEmpty()
                || Term.of(record).stream()
                        .anyMatch(
                                own -> terms.stream().anyMatch(term -> own.key().startsWith(term.key())));
    }

    private static Term key(String name, boolean prefix) {
        return Term.name(HistoryKind.KEY, new NameFilter(Bytes.of(name), prefix));
    }

    private List<HistoryRecord> scan(List<Term> terms, Range range) {
        List<HistoryRecord> records = new ArrayList<>();
        store.scan(SEGMENT, terms, range, records::add);
        return records;
    }

    /** Returns the records of consecutive commands. Each changes a key, and some also change a node. */
    private List<HistoryRecord> commands(long firstIndex, int count) {
        List<HistoryRecord> records = new ArrayList<>();
        for (long index = firstIndex; index < firstIndex + count; index++) {
            records.add(record(index, HistoryKind.KEY, "app/" + random.nextInt(40), ""));
            if (random.nextBoolean()) {
                String node = "node-" + random.nextInt(4);
                records.add(record(index, HistoryKind.NODE, node, node));
            }
        }
        records.sort(Comparator.comparing(Position::of));
        return records;
    }

    private HistoryRecord record(long index, HistoryKind kind, String name, String node) {
        Bytes value = Bytes.of("x".repeat(random.nextInt(200) == 0 ? 60_000 : random.nextInt(100)));
        return new HistoryRecord(
                index, index, kind, Bytes.of(name), node, "", HistoryOp.CREATE, Author.CLUSTER, null, value);
    }
}
