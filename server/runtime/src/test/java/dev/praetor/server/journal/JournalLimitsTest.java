package dev.praetor.server.journal;

import static dev.praetor.server.journal.JournalFixture.assertStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.state.interest.Query;
import dev.praetor.state.kv.EntriesForNames;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.kv.ListKeyNames;
import dev.praetor.state.modules.StateModules;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large commands, large reads, a nearly full disk, and records that are still on a peer. */
class JournalLimitsTest {

    private static final String VALUE = "x".repeat(100_000);
    private static final HistorySettings ROOMY = limitedTo(32 << 20);

    @TempDir
    private Path directory;

    private static HistorySettings limitedTo(int bytes) {
        return new HistorySettings(true, Duration.ofDays(1), bytes, List.of());
    }

    private static long fill(JournalFixture fixture, int keys, String value) {
        for (int key = 0; key < keys; key++) {
            fixture.put("k/" + key, value);
        }
        return fixture.state().index();
    }

    private static List<Position> positions(JournalFixture fixture) {
        List<Position> positions = new ArrayList<>();
        JournalView view = fixture.view();
        view.scan(
                Section.KEYS,
                Selection.ALL,
                Range.of(0, view.index(), false),
                record -> positions.add(Position.of(record)));
        return positions;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsEveryRecordOfACommandThatSpansSegments(boolean onDisk) {
        try (JournalFixture fixture = new JournalFixture(limitedTo(4 << 20), onDisk ? directory : null)) {
            long full = fill(fixture, 15, VALUE);
            List<DirEntry> expected = fixture.at(full, new ListEntries(Bytes.EMPTY, Bytes.EMPTY));
            fixture.key("delete-tree", "k/", "");
            if (onDisk) {
                fixture.crash();
                fixture.restart(limitedTo(4 << 20), StateModules.SCHEMA.emptyState());
            }
            assertThat(fixture.view().manifest().section(Section.KEYS).segments)
                    .allMatch(segment -> segment.bytes() < 400_000);
            assertThat(positions(fixture)).hasSize(30).isSorted().doesNotHaveDuplicates();
            assertThat(fixture.at(full, new ListEntries(Bytes.EMPTY, Bytes.EMPTY)))
                    .isEqualTo(expected);
        }
    }

    @Test
    void aCommandAboveTheSizeLimitLeavesAGapInsteadOfSomeRecords() {
        try (JournalFixture fixture = new JournalFixture(limitedTo(1 << 20), null)) {
            long full = fill(fixture, 15, VALUE);
            fixture.key("delete-tree", "k/", "");
            assertThat(fixture.view().manifest().section(Section.KEYS).bytes()).isZero();
            long next = fixture.put("k/0", "new");
            assertStatus(410, () -> fixture.valueAt(full, "k/9"));
            assertThat(positions(fixture)).extracting(Position::index).containsExactly(next);
        }
    }

    @Test
    void aPastReadPaysOnlyForTheValuesThatItReturns() {
        try (JournalFixture fixture = new JournalFixture(ROOMY, null)) {
            fill(fixture, 10, VALUE);
            fill(fixture, 10, "new" + VALUE);
            fixture.key("delete-tree", "k/", "");
            ListEntries all = new ListEntries(Bytes.EMPTY, Bytes.EMPTY);
            Authorizer root = Authorizer.everything();
            assertThatThrownBy(() -> readWithinBudget(fixture, all, root))
                    .hasMessageContainingAll("503", "limit of 250000 bytes");
            assertThat(readWithinBudget(fixture, new EntriesForNames(all), root))
                    .hasSize(10);
            assertThat(readWithinBudget(fixture, new ListKeyNames(Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY), root))
                    .hasSize(10);
            assertThat(readWithinBudget(fixture, all, Authorizer.nothing())).allMatch(entry -> entry.value() == null);
            assertThat(readWithinBudget(fixture, new ListEntries(Bytes.of("k/3"), Bytes.of("k/3")), root))
                    .extracting(DirEntry::value)
                    .containsExactly(Bytes.of(VALUE));
        }
    }

    private static <T> T readWithinBudget(JournalFixture fixture, Query<T> query, Authorizer authorizer) {
        return query.run(PastStates.at(fixture.view(), "10", query, authorizer, _ -> {}, new ReadBudget(250_000)))
                .value();
    }

    @Test
    void aDiffListsEachObjectOnceIfTheirOldValuesExceedOnePass() {
        try (JournalFixture fixture = new JournalFixture(ROOMY, null)) {
            long since = fill(fixture, 100, VALUE);
            fill(fixture, 100, "1");
            long until = fill(fixture, 100, "2");
            Diff diff = new Diff(fixture.view(), Selection.ALL, since, until, _ -> true);
            JournalView.Page first = diff.page(null, 1000);
            List<HistoryRecord> all = new ArrayList<>(first.records());
            all.addAll(diff.page(first.next(), 1000).records());
            assertThat(all).allMatch(record -> record.size() > VALUE.length());
            assertThat(all).extracting(HistoryRecord::name).hasSize(100).doesNotHaveDuplicates();
        }
    }

    @Test
    void missingRecordsAreGoneOnlyIfNoPeerSuppliesThem() {
        try (JournalFixture leader = new JournalFixture(limitedTo(1 << 20), null);
                JournalFixture follower = new JournalFixture(ROOMY, null)) {
            long full = fill(leader, 15, VALUE);
            leader.put("k/0", "new");
            follower.peerIsDown = true;
            follower.installSnapshot(leader);
            assertStatus(503, () -> follower.valueAt(full, "k/0"));
            follower.timers.advance(Duration.ofSeconds(299));
            assertStatus(503, () -> follower.valueAt(full, "k/0"));
            follower.maintain();
            assertStatus(410, () -> follower.valueAt(full, "k/0"));
            follower.peerIsDown = false;
            follower.maintain();
            assertThat(follower.valueAt(full, "k/0")).isEqualTo(VALUE);
            assertStatus(410, () -> follower.valueAt(1, "k/0"));
        }
    }

    @Test
    void aSmallJournalStaysOnANearlyFullDisk() {
        try (JournalFixture fixture = new JournalFixture(ROOMY, directory)) {
            fixture.put("k", "1");
            fixture.put("k", "2");
            fixture.freeBytes = 1 << 20;
            fixture.maintain();
            fixture.stop();
            fixture.restart(ROOMY, fixture.state());
            assertThat(fixture.valueAt(1, "k")).isEqualTo("1");
        }
    }

    @Test
    void aNearlyFullDiskDropsTheOldestSegmentsAndCopiesThemBackLater() {
        try (JournalFixture leader = new JournalFixture(ROOMY, null);
                JournalFixture follower = new JournalFixture(ROOMY, directory)) {
            fill(leader, 40, VALUE);
            leader.key("delete-tree", "k/", "");
            fill(leader, 30, VALUE);
            follower.replicate(leader);
            follower.maintain();
            follower.freeBytes = JournalDirectory.RESERVE - 1;
            follower.maintain();
            // A segment holds 21 of these records.
            assertThat(positions(follower)).isEqualTo(positions(leader).subList(21, 110));
            follower.freeBytes = 0;
            follower.maintain();
            assertThat(positions(follower)).isEqualTo(positions(leader).subList(80, 110));
            follower.freeBytes = Long.MAX_VALUE;
            follower.maintain();
            assertThat(positions(follower)).isEqualTo(positions(leader));
        }
    }

    /** The values are random, because compression would keep the files small. */
    private static long writeBurst(JournalFixture fixture) {
        byte[] value = new byte[200_000];
        Random random = new Random(1);
        long last = 0;
        for (int number = 0; number < 60; number++) {
            random.nextBytes(value);
            last = fixture.put("k", Base64.getEncoder().encodeToString(value));
        }
        fixture.journal().beforeSnapshot();
        return last;
    }

    @Test
    void aWriteOnAnAlmostFullDiskFreesTheJournalsSpaceWithoutWaitingForARound() {
        try (JournalFixture fixture = new JournalFixture(ROOMY, directory)) {
            writeBurst(fixture);
            long newest = fixture.put("small", "1");
            fixture.freeBytes = JournalDirectory.LAST_RESERVE - 1;

            fixture.put("small", "2");

            assertThat(directory).isEmptyDirectory();
            assertThat(fixture.valueAt(newest, "small")).isEqualTo("1");
        }
    }
}
