package dev.praetor.server.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.SeedSource;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.kv.GetKey;
import dev.praetor.state.kv.ListEntries;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Compares a small journal under busy keys, crashes and copies with a model that forgets nothing: the list of all
 * records and all states.
 */
@Tag("slow")
class EvictionModelTest {

    private static final int MAX_BYTES = 512 << 10;
    private static final HistorySettings SETTINGS = new HistorySettings(true, Duration.ofDays(7), MAX_BYTES, List.of());
    private static final int ROUNDS = 16;
    private static final int WRITES = 400;

    @TempDir
    private Path directory;

    private final List<HistoryRecord> written = new ArrayList<>();
    private final List<StateSnapshot> states = new ArrayList<>();
    private final List<Long> times = new ArrayList<>();
    private int failedReads;

    @ParameterizedTest
    @SeedSource(count = 3)
    void keepsWhatItPromisesAndNeverReturnsAWrongValue(long seed) {
        Random random = new Random(seed);
        try (JournalFixture fixture = new JournalFixture(SETTINGS, directory)) {
            StateSnapshot snapshot = fixture.state();
            remember(fixture);
            for (int round = 0; round < ROUNDS; round++) {
                // In the last rounds, keys that are written once fill the journal too.
                boolean crowded = round >= ROUNDS * 3 / 4;
                int valueBytes = round % 2 == 0 ? random.nextInt(20) : 500 + random.nextInt(1_500);
                for (int write = 0; write < WRITES; write++) {
                    write(fixture, random, valueBytes, crowded);
                    if (random.nextInt(300) == 0) {
                        snapshot = fixture.state();
                        fixture.journal().beforeSnapshot();
                    }
                }
                if (random.nextBoolean()) {
                    fixture.crash();
                    fixture.restart(SETTINGS, snapshot);
                }
                fixture.maintain();
                check(fixture, random, crowded);
                try (JournalFixture copy = new JournalFixture(SETTINGS, null)) {
                    copy.installSnapshot(fixture);
                    check(copy, random, crowded);
                }
                fixture.peer = null;
            }
            assertThat(fixture.journal().keys().floor).isPositive();
            assertThat(failedReads).isPositive();
        }
    }

    private void write(JournalFixture fixture, Random random, int valueBytes, boolean crowded) {
        String value = fixture.state().index() + "";
        int choice = random.nextInt(200);
        if (crowded && choice >= 100) {
            fixture.put("once/" + value, "x".repeat(1_000));
        } else if (choice == 0) {
            fixture.key("delete-tree", random.nextBoolean() ? "quiet/" : "busy/", "");
        } else if (choice < 8) {
            fixture.put("quiet/" + random.nextInt(200), value);
        } else if (choice < 20) {
            fixture.key("delete", "busy/" + random.nextInt(3), "");
        } else {
            fixture.put("busy/" + random.nextInt(3), value + "x".repeat(valueBytes));
        }
        JournalView view = fixture.view();
        view.scan(Section.KEYS, Selection.ALL, Range.of(view.index() - 1, view.index(), false), written::add);
        remember(fixture);
    }

    private void remember(JournalFixture fixture) {
        states.add(fixture.state());
        times.add(fixture.clock.wallMillis());
    }

    private void check(JournalFixture fixture, Random random, boolean crowded) {
        SectionLog log = fixture.journal().keys();
        assertThat(log.bytes()).isLessThanOrEqualTo(MAX_BYTES);
        for (Segment segment : log.segments) {
            assertThat(SegmentUsage.measure(fixture.journal().store(), segment, MAX_BYTES)
                            .total()
                            .bytes())
                    .isEqualTo(segment.bytes());
        }
        if (!crowded) {
            assertThat(log.floor).as("floor while only busy keys are heavy").isZero();
        }
        Map<Bytes, Long> lastLost = checkRecords(fixture.records(), log.floor);
        for (int read = 0; read < 100; read++) {
            int index = random.nextInt(states.size());
            Bytes key = written.get(random.nextInt(written.size())).name();
            boolean byPrefix = random.nextBoolean();
            Bytes prefix = key.slice(0, key.indexOf(Bytes.of("/"), 0) + 1);
            Query<?> query = byPrefix ? new ListEntries(prefix, prefix) : new GetKey(key);
            boolean lost = index < log.floor
                    || lastLost.entrySet().stream()
                            .anyMatch(each -> each.getValue() > index
                                    && (byPrefix
                                            ? each.getKey().startsWith(prefix)
                                            : each.getKey().equals(key)));
            Object expected = query.run(states.get(index)).value();
            assertThat(read(fixture, index, query)).as("%s at %d", query, index).isEqualTo(lost ? 410 : expected);
            // A time can resolve to an earlier index with the same result, so it may fail where the index works.
            assertThat(read(fixture, Instant.ofEpochMilli(times.get(index)), query))
                    .as("%s at the time of %d", query, index)
                    .isIn(Arrays.asList(
                            expected, lost || prefix.equals(Bytes.of("busy/")) || crowded ? 410 : expected));
        }
    }

    /** Checks which records are missing, and returns the index of each key's last one. */
    private Map<Bytes, Long> checkRecords(List<HistoryRecord> stored, long floor) {
        Set<HistoryRecord> kept = new HashSet<>(stored);
        assertThat(stored.equals(written.stream().filter(kept::contains).toList()))
                .as("the records are in order, and none is changed or repeated")
                .isTrue();
        Map<Bytes, Long> lastLost = new HashMap<>();
        Map<Bytes, Integer> newerOfKey = new HashMap<>();
        long newerBytes = 0;
        for (HistoryRecord record : written.reversed()) {
            if (kept.contains(record)) {
                assertThat(lastLost).as("keys with a hole").doesNotContainKey(record.name());
            } else {
                assertThat(newerBytes).as("bytes after a lost record").isGreaterThanOrEqualTo(MAX_BYTES / 2);
                if (record.index() > floor) {
                    assertThat(newerOfKey.get(record.name())).isGreaterThanOrEqualTo(EvictionPlan.KEPT_RECORDS);
                }
                lastLost.putIfAbsent(record.name(), record.index());
            }
            newerOfKey.merge(record.name(), 1, Integer::sum);
            newerBytes += record.size();
        }
        return lastLost;
    }

    /** Returns the result, or the status of the error. */
    private @Nullable Object read(JournalFixture fixture, Object point, Query<?> query) {
        try {
            return fixture.at(point, query);
        } catch (HistoryException failure) {
            failedReads++;
            return failure.status();
        }
    }
}
