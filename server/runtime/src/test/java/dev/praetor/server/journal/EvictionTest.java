package dev.praetor.server.journal;

import static dev.praetor.server.journal.JournalFixture.assertStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.EraseRequest;
import dev.praetor.model.history.EvictedKey;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.history.HistoryStateModule;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.kv.ListKeyNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which records a full journal gives up, and what readers see afterward. */
class EvictionTest {

    static final int MAX_BYTES = 1 << 20;
    static final HistorySettings SETTINGS = new HistorySettings(true, Duration.ofDays(7), MAX_BYTES, List.of());

    @TempDir
    private Path directory;

    private JournalFixture open(boolean onDisk) {
        return new JournalFixture(SETTINGS, onDisk ? directory : null);
    }

    /** Returns the index of the first of two changes to a quiet key. */
    static long changeTimeout(JournalFixture fixture) {
        long good = fixture.put("app/timeout", "30");
        fixture.put("app/timeout", "0");
        return good;
    }

    /** Each write adds about 10 KB, so a hundred fill the journal. */
    static void flood(JournalFixture fixture, String key, int writes) {
        for (int write = 0; write < writes; write++) {
            fixture.put(key, floodValue(fixture.state().index() + 1));
        }
    }

    static String floodValue(long index) {
        return index + "x".repeat(5_000);
    }

    static long floorOfBusyKey(JournalFixture fixture) {
        return Objects.requireNonNull(fixture.journal().keys().evictions.newest())
                .through();
    }

    static List<HistoryRecord> recordsUnder(JournalFixture fixture, String prefix) {
        return fixture.records().stream()
                .filter(record -> record.name().startsWith(Bytes.of(prefix)))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"false, 1, 20000", "true, 1, 20000", "false, 1, 1", "true, 1, 1", "false, 100, 1"})
    void busyKeysOfAnySizeLeaveTheHistoryOfOthersAlone(boolean onDisk, int keys, int valueBytes) {
        try (JournalFixture fixture = open(onDisk)) {
            long good = changeTimeout(fixture);
            for (int write = 0; write < 3 * MAX_BYTES / (200 + 2 * valueBytes); write++) {
                fixture.put("busy/" + write % keys, write + "x".repeat(valueBytes));
            }
            assertThat(fixture.valueAt(good, "app/timeout")).isEqualTo("30");
            assertThat(fixture.journal().keys().bytes()).isBetween(MAX_BYTES * 7L / 8, (long) MAX_BYTES);
            assertStatus(410, () -> fixture.valueAt(good + 500 / valueBytes + 5, "busy/0"));
        }
    }

    @Test
    void aBusyKeyIsReadableFromItsFloorAndFailsBelowIt() {
        try (JournalFixture fixture = open(false)) {
            long good = changeTimeout(fixture);
            flood(fixture, "busy", 10);
            Instant early = Instant.ofEpochMilli(fixture.clock.wallMillis());
            flood(fixture, "busy", 200);
            long floor = floorOfBusyKey(fixture);

            assertThat(fixture.valueAt(floor, "busy")).isEqualTo(floodValue(floor));
            assertThatThrownBy(() -> fixture.valueAt(floor - 1, "busy"))
                    .hasMessageContainingAll("410 " + floor, "busy key \"busy\"", "history.max_bytes");
            assertStatus(410, () -> fixture.valueAt(early, "busy"));
            assertThat(fixture.valueAt(early, "app/timeout")).isEqualTo("0");
            assertStatus(410, () -> fixture.at(good, new ListKeyNames(Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY)));
        }
    }

    @Test
    void aLargeRecursiveDeleteOutlivesABusyKey() {
        try (JournalFixture fixture = open(false)) {
            for (int key = 0; key < 35; key++) {
                flood(fixture, "tree/" + key, 1);
            }
            flood(fixture, "tree/busy", 100);
            long full = fixture.state().index();
            ListEntries tree = new ListEntries(Bytes.of("tree/"), Bytes.of("tree/"));
            Object expected = tree.run(fixture.state()).value();
            fixture.key("delete-tree", "tree/", "");
            flood(fixture, "other", 500);

            assertThat(fixture.at(full, tree)).hasSize(36).isEqualTo(expected);
            assertThat(recordsUnder(fixture, "tree/busy").size()).isBetween(EvictionPlan.KEPT_RECORDS, 30);
        }
    }

    @Test
    void theHeaviestKeyGoesBeforeOneThatIsOnlyJustBusy() {
        try (JournalFixture fixture = open(false)) {
            for (int write = 0; write < 50; write++) {
                fixture.put("app/config", "v" + write);
            }
            flood(fixture, "busy", 500);
            assertThat(recordsUnder(fixture, "app/config")).hasSize(50);
        }
    }

    @Test
    void mergesTheRecordsThatSurvive() {
        try (JournalFixture fixture = open(false)) {
            for (int round = 0; round < 300; round++) {
                fixture.put("quiet/" + round, "1");
                flood(fixture, "busy", 7);
            }
            assertThat(recordsUnder(fixture, "quiet/")).hasSize(300);
            assertThat(fixture.journal().keys().segments).hasSizeLessThan(25);
        }
    }

    @Test
    void findsABusyKeyAmongMoreKeysThanItCanCount() {
        MemoryStore store = new MemoryStore();
        List<HistoryRecord> records = new ArrayList<>();
        try (JournalFixture fixture = new JournalFixture(HistorySettings.IN_MEMORY, null)) {
            for (int write = 0; write < 20_000; write++) {
                fixture.put(write % 100 == 0 ? "busy" : "once/with/a/longer/name/" + write, "v" + write);
            }
            records.addAll(fixture.records());
        }
        store.add(0, records);
        SegmentUsage usage = SegmentUsage.measure(store, Segment.empty(0).with(records), 64 << 20);

        assertThat(usage.total().records()).isEqualTo(20_000);
        assertThat(usage.keys()).containsOnlyKeys(Bytes.of("busy"));
        assertThat(usage.keys().get(Bytes.of("busy")).records()).isEqualTo(200);
    }

    @Test
    void dropsTheOldestRecordsOnceTheListOfEvictedKeysIsFull() {
        try (JournalFixture fixture = open(false)) {
            long good = changeTimeout(fixture);
            List<EvictedKey> keys = new ArrayList<>();
            for (int key = 0; key < Evictions.MAX_BYTES / 32; key++) {
                keys.add(new EvictedKey(Bytes.of("earlier/" + key), good, 0));
            }
            fixture.journal()
                    .update(writer -> writer.manifest.section(Section.KEYS).evictions = Evictions.NONE.with(keys));
            flood(fixture, "busy", 200);

            assertStatus(410, () -> fixture.valueAt(good, "app/timeout"));
            assertThat(fixture.journal().keys().evictions.all())
                    .extracting(EvictedKey::key)
                    .containsExactly(Bytes.of("busy"));
        }
    }

    @Test
    void theApplyThreadOnlyDropsSegmentsAndOnlyBeyondTheSlack() {
        try (JournalFixture fixture = open(false)) {
            long good = changeTimeout(fixture);
            fixture.pauseBackground();
            flood(fixture, "busy", 1_000);
            assertThat(fixture.valueAt(good + 2, "busy")).isEqualTo(floodValue(good + 2));
            flood(fixture, "busy", 1_000);
            assertThat(fixture.journal().keys().bytes()).isLessThanOrEqualTo(MAX_BYTES + Evictor.MIN_SLACK);
            assertThat(fixture.journal().keys().evictions.all()).isEmpty();
            assertStatus(410, () -> fixture.valueAt(good, "app/timeout"));
            fixture.resumeBackground();
            assertThat(fixture.journal().keys().bytes()).isLessThanOrEqualTo(MAX_BYTES);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aScanContinuesInTheSegmentsThatReplaceItsOwn(boolean onDisk, boolean newestFirst) {
        try (JournalFixture fixture = open(onDisk)) {
            fixture.pauseBackground();
            for (int round = 0; round < 100; round++) {
                fixture.put("quiet/" + round, "1");
                flood(fixture, "busy", 3);
            }
            List<HistoryRecord> expected = recordsUnder(fixture, "quiet/");
            JournalView view = fixture.view();
            List<HistoryRecord> seen = new ArrayList<>();
            Selection quiet = Selection.of(new NameFilter(Bytes.of("quiet/"), true), HistoryKind.KEY);
            view.scan(Section.KEYS, quiet, Range.of(0, view.index(), newestFirst), record -> {
                if (seen.size() == 50) {
                    fixture.resumeBackground();
                }
                return seen.add(record);
            });

            assertThat(floorOfBusyKey(fixture)).isGreaterThan(250);
            assertThat(seen).hasSize(100).isEqualTo(newestFirst ? expected.reversed() : expected);
        }
    }

    @Test
    void aViewFromBeforeAnEvictionResolvesTimesAndNoticesTheLoss() {
        try (JournalFixture fixture = open(false)) {
            fixture.pauseBackground();
            changeTimeout(fixture);
            long changed = fixture.state().index();
            flood(fixture, "busy", 30);
            Instant time = Instant.ofEpochMilli(fixture.clock.wallMillis());
            flood(fixture, "busy", 200);
            JournalView view = fixture.view();
            fixture.resumeBackground();

            assertThat(view.resolve("at", time.toString(), List.of(Section.KEYS)))
                    .isEqualTo(changed);
            assertStatus(410, () -> view.requireNotEvicted(Selection.ALL, changed, _ -> true));
        }
    }

    private static SegmentRewrite nextRewrite(JournalFixture fixture) {
        SectionLog log = fixture.journal().keys();
        SegmentStore store = fixture.journal().store();
        Map<Segment, SegmentUsage> usage = new HashMap<>();
        log.segments.forEach(segment -> usage.put(segment, SegmentUsage.measure(store, segment, MAX_BYTES)));
        EvictionPlan plan = Objects.requireNonNull(EvictionPlan.next(log, usage, MAX_BYTES, SETTINGS.maxAge()));
        return new SegmentRewrite(fixture.journal(), store, log, plan);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCrashDuringARewriteLeavesTheOldSegmentOrTheNewOne(boolean committed) {
        try (JournalFixture fixture = open(true)) {
            long good = changeTimeout(fixture);
            flood(fixture, "busy", 90);
            SegmentRewrite rewrite = nextRewrite(fixture);
            rewrite.copy();
            if (committed) {
                rewrite.commit();
            }
            StateSnapshot snapshot = fixture.state();
            fixture.journal().beforeSnapshot();
            List<HistoryRecord> expected = fixture.records();
            fixture.crash();
            fixture.restart(SETTINGS, snapshot);

            assertThat(fixture.records()).hasSize(committed ? 85 : 92).isEqualTo(expected);
            assertThat(fixture.valueAt(good, "app/timeout")).isEqualTo("30");
            SectionLog log = fixture.journal().keys();
            assertThat(log.bytes())
                    .isEqualTo(expected.stream().mapToLong(HistoryRecord::size).sum());
            assertThat(((RocksStore) fixture.journal().store()).segments())
                    .containsExactlyInAnyOrderElementsOf(
                            log.segments.stream().map(Segment::id).toList());
        }
    }

    @Test
    void aRewriteOfASegmentThatWasDroppedMeanwhileChangesNothing() {
        try (JournalFixture fixture = open(true)) {
            changeTimeout(fixture);
            flood(fixture, "busy", 90);
            SegmentRewrite rewrite = nextRewrite(fixture);
            rewrite.copy();
            Segment oldest = fixture.journal().keys().segments.getFirst();
            fixture.journal().update(writer -> writer.dropOldestKeys(oldest));
            List<Segment> expected = fixture.journal().keys().segments;
            rewrite.commit();

            assertThat(fixture.journal().keys().segments).isEqualTo(expected);
            assertThat(((RocksStore) fixture.journal().store()).segments()).hasSameSizeAs(expected);
        }
    }

    @Test
    void erasedValuesMakeRoomForNewRecords() {
        try (JournalFixture fixture = open(false)) {
            long good = changeTimeout(fixture);
            for (int key = 0; key < 190; key++) {
                flood(fixture, "leaked/" + key, 1);
            }
            fixture.apply(
                    HistoryStateModule.ERASE_HISTORY,
                    new EraseRequest("", new NameFilter(Bytes.of("leaked/"), true), new WriteRequest("")));
            for (int key = 0; key < 150; key++) {
                flood(fixture, "new/" + key, 1);
            }
            assertThat(fixture.valueAt(good, "app/timeout")).isEqualTo("30");
            assertThat(recordsUnder(fixture, "leaked/")).hasSize(190).allMatch(record -> record.after() == null);
        }
    }

    @Test
    void aKeyThatIsExcludedLaterNoLongerFailsReadsOfItsPrefix() {
        try (JournalFixture fixture = open(false)) {
            long good = changeTimeout(fixture);
            flood(fixture, "app/busy", 200);
            ListKeyNames names = new ListKeyNames(Bytes.of("app/"), Bytes.EMPTY, Bytes.of("app/"));
            assertStatus(410, () -> fixture.at(good, names));
            fixture.journal().exclude(List.of("app/busy"));
            assertThat(fixture.at(good, names)).containsExactly(Bytes.of("app/timeout"));
        }
    }

    @Test
    void anErasureRemovesTheCopyThatARewriteLeftBeforeARestart() throws IOException {
        String secret = "kQ7zW2pX9vB4nM6cJ1hT8yR3";
        HistorySettings settings = new HistorySettings(true, Duration.ofDays(7), 64 << 20, List.of());
        try (JournalFixture fixture = new JournalFixture(settings, directory)) {
            fixture.put("leaked", secret);
            // Enough to reach RocksDB's second level, which the compaction of another segment leaves alone.
            Random random = new Random(1);
            byte[] noise = new byte[150_000];
            for (int write = 0; write < 100; write++) {
                random.nextBytes(noise);
                fixture.put("busy", Base64.getEncoder().encodeToString(noise));
            }
            fixture.journal().beforeSnapshot();
            fixture.journal().store().purge(0, 100);
            nextRewrite(fixture).run();
            fixture.restart(settings, fixture.state());
            assertThat(filesWith(secret)).isNotEmpty();
            fixture.apply(
                    HistoryStateModule.ERASE_HISTORY,
                    new EraseRequest("", new NameFilter(Bytes.of("leaked"), false), new WriteRequest("")));

            assertThat(filesWith(secret)).isEmpty();
        }
    }

    @Test
    void aBacklogOfDroppedSegmentsIsPurgedInFewSteps() {
        try (JournalFixture fixture = open(false)) {
            changeTimeout(fixture);
            fixture.pauseBackground();
            flood(fixture, "busy", 2_500);
            int oldest = fixture.journal().keys().segments.getFirst().id();
            List<Manifest.IdRange> ranges = new ArrayList<>();
            fixture.journal().update(writer -> ranges.addAll(writer.takeUnpurged(false)));

            assertThat(oldest).isGreaterThan(100);
            assertThat(ranges).containsExactly(new Manifest.IdRange(0, oldest - 1));
        }
    }

    private List<Path> filesWith(String text) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    @Test
    void namesTheKeyOrPrefixThatFillsTheJournal() {
        try (JournalFixture fixture = open(false)) {
            flood(fixture, "tf/prod/state", 80);
            fixture.maintain();
            assertThat(fixture.heavyKeys()).isEmpty();
            flood(fixture, "tf/prod/state", 30);
            HeavyKeys key = fixture.heavyKeys().orElseThrow();
            assertThat(key.keys()).isEqualTo(new NameFilter(Bytes.of("tf/prod/state"), false));
            assertThat(key.percent()).isBetween(85, 100);

            for (int job = 0; job < 400; job++) {
                flood(fixture, "app/jobs/" + job + "/input", 1);
            }
            assertThat(fixture.heavyKeys().orElseThrow().keys()).isEqualTo(new NameFilter(Bytes.of("app/jobs/"), true));
            fixture.journal().exclude(List.of("app/jobs/"));
            assertThat(fixture.heavyKeys()).isEmpty();
        }
    }
}
