package dev.praetor.server.journal;

import static dev.praetor.server.journal.JournalFixture.SMALL_SEGMENTS;
import static dev.praetor.server.journal.JournalFixture.assertStatus;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.state.modules.StateModules;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Points and retention while a clock is wrong, and after its correction. Each write takes one second. */
class JournalClockTest {

    private static final Duration ERROR = Duration.ofHours(8);

    @TempDir
    private Path directory;

    private static String timeOf(JournalFixture fixture) {
        return Instant.ofEpochMilli(fixture.clock.wallMillis()).toString();
    }

    private static void assertRecentPointsResolve(JournalFixture fixture) {
        fixture.put("k", "good");
        fixture.clock.advance(Duration.ofSeconds(6));
        fixture.put("k", "bad");
        assertThat(fixture.records().getLast().millis()).isEqualTo(fixture.clock.wallMillis());
        assertThat(fixture.valueAt("2s", "k")).isEqualTo("good");
    }

    private static void restartWithStep(JournalFixture fixture, Duration step) {
        fixture.stop();
        fixture.clock.stepWall(step);
        fixture.restart(SMALL_SEGMENTS, StateModules.SCHEMA.emptyState());
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 28_800, -30, -28_800})
    void onlyPointsDuringAJumpAreRejected(int seconds) {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            fixture.put("k", "first");
            String before = timeOf(fixture);
            fixture.put("k", "second");
            String during = Instant.parse(before).plusSeconds(10).toString();
            fixture.clock.stepWall(Duration.ofSeconds(seconds));
            fixture.put("k", "misdated");
            assertStatus(409, () -> fixture.view().resolveTarget("2s", Section.ALL));
            fixture.clock.advance(Duration.ofMinutes(1));
            fixture.clock.stepWall(Duration.ofSeconds(-seconds));
            assertRecentPointsResolve(fixture);
            restartWithStep(fixture, Duration.ZERO);
            fixture.maintain();
            assertThat(fixture.records()).hasSize(5);
            assertThat(fixture.valueAt(before, "k")).isEqualTo("first");
            assertStatus(409, () -> fixture.valueAt(during, "k"));
        }
    }

    @Test
    void followersAndCopiesRejectPointsThatALeadersClockDistorted() {
        try (JournalFixture follower = new JournalFixture(SMALL_SEGMENTS, null);
                JournalFixture copy = new JournalFixture(SMALL_SEGMENTS, null)) {
            follower.put("k", "first");
            follower.leaderSkew = ERROR;
            follower.put("k", "misdated");
            follower.clock.advance(Duration.ofMinutes(1));
            assertStatus(409, () -> follower.valueAt("30s", "k"));
            follower.leaderSkew = Duration.ZERO;
            assertRecentPointsResolve(follower);
            copy.installSnapshot(follower);
            for (JournalFixture server : List.of(follower, copy)) {
                assertThat(server.valueAt("2s", "k")).isEqualTo("good");
                assertStatus(409, () -> server.valueAt("30s", "k"));
            }
        }
    }

    @Test
    void aSmallSkewBetweenLeadersLeavesDistantPointsUsable() {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, null)) {
            fixture.put("k", "old");
            fixture.clock.advance(Duration.ofMinutes(20));
            fixture.put("k", "new");
            fixture.leaderSkew = Duration.ofSeconds(-4);
            fixture.put("k", "newer");
            assertThat(fixture.valueAt("10m", "k")).isEqualTo("old");
        }
    }

    @Test
    void aStartWithTheClockAheadExpiresNothingAndItsRecordsExpireLater() {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            fixture.put("k", "first");
            restartWithStep(fixture, ERROR);
            fixture.put("k", "misdated");
            fixture.maintain();
            restartWithStep(fixture, ERROR.negated());
            assertStatus(409, () -> fixture.valueAt("2s", "k"));
            assertRecentPointsResolve(fixture);
            assertThat(fixture.records()).hasSize(4);
            fixture.timers.advance(Duration.ofMinutes(31));
            assertThat(fixture.records()).isEmpty();
            assertThat(fixture.valueAt("1m", "k")).isEqualTo("bad");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {8, -8})
    void aJumpExpiresNothing(int days) {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, null)) {
            fixture.timers.advance(Duration.ofHours(1));
            fixture.put("k", "first");
            fixture.clock.stepWall(Duration.ofDays(days));
            fixture.put("k", "misdated");
            fixture.maintain();
            fixture.clock.stepWall(Duration.ofDays(-days));
            fixture.maintain();
            assertThat(fixture.records()).hasSize(2);
        }
    }

    @Test
    void readsAManifestWithoutClockSteps() {
        Manifest manifest = new Manifest();
        manifest.maxMillis = 77;
        byte[] encoded = manifest.encode();
        // The last time and the number of steps are zero, and take one byte each.
        assertThat(Manifest.decode(Arrays.copyOf(encoded, encoded.length - 2)).millis)
                .isEqualTo(77);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, -3})
    void minorSkewAndStepsLeaveRecentPointsUsable(int seconds) {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, null)) {
            long old = fixture.put("k", "old");
            fixture.clock.advance(Duration.ofMinutes(1));
            fixture.put("k", "new");
            fixture.leaderSkew = Duration.ofSeconds(seconds);
            fixture.put("k", "skewed");
            assertThat(fixture.view().resolveTarget("30s", Section.ALL)).isEqualTo(old);
            fixture.clock.stepWall(Duration.ofSeconds(seconds));
            fixture.put("k", "stepped");
            assertThat(fixture.view().resolveTarget("30s", Section.ALL)).isEqualTo(old);
            assertStatus(409, () -> fixture.view().resolveTarget("2s", Section.ALL));
        }
    }

    @Test
    void aSuspensionIsNoStep() {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, null)) {
            long old = fixture.put("k", "old");
            fixture.clock.suspend(ERROR);
            fixture.put("k", "new");
            assertThat(fixture.view().resolveTarget("10m", Section.ALL)).isEqualTo(old);
        }
    }

    /** A virtual machine sees a forward step whenever its host has slept. */
    @ParameterizedTest
    @ValueSource(ints = {600, -2})
    void manyRoutineStepsLeaveAllPointsReadable(int seconds) {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, null)) {
            fixture.put("k", "first");
            String start = timeOf(fixture);
            for (int round = 0; round < 100; round++) {
                fixture.clock.advance(Duration.ofMinutes(1));
                fixture.clock.stepWall(Duration.ofSeconds(seconds));
                fixture.put("k", "v" + round);
            }
            assertThat(fixture.valueAt(start, "k")).isEqualTo("first");
            assertThat(fixture.valueAt("30s", "k")).isEqualTo("v98");
        }
    }
}
