package dev.praetor.server.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.protocol.snapshot.BackupPlan;
import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.protocol.snapshot.LocalDestination;
import dev.praetor.protocol.snapshot.Recipients;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupScheduleTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    /** Must never change, or retention would abandon the existing snapshots. */
    private static final String OWNER_DIGITS = "539296";

    private static final Duration INTERVAL = Duration.ofHours(1);
    private static final SavedSnapshot.Archive CONTENT = out -> out.write("snapshot".getBytes(UTF_8));

    @TempDir
    private Path directory;

    private final ManualClock clock = new ManualClock(START.toEpochMilli());
    private final ManualTimers timers = new ManualTimers(clock);
    private final Semaphore attempts = new Semaphore(0);

    private BackupSchedule start(int retain, List<BackupStatus> previous, Destination... destinations) {
        BackupSchedule schedule = new BackupSchedule(
                new BackupPlan(INTERVAL, retain, List.of(destinations), Recipients.NONE),
                CONTENT,
                () -> "production",
                previous,
                clock,
                timers,
                attempts::release);
        schedule.start();
        return schedule;
    }

    /** Advances to the next timer, waits for its attempt, and returns the time since the start. */
    private Duration nextAttempt() {
        assertThat(timers.advanceToNext()).isTrue();
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1)).until(attempts::tryAcquire);
        return Duration.between(START, Instant.ofEpochMilli(clock.wallMillis()));
    }

    private static String nameAfter(int hours) {
        return "consul-" + START.plus(Duration.ofHours(hours)).toEpochMilli() + OWNER_DIGITS + ".snap";
    }

    @Test
    void savesAtOnceAndThenEveryIntervalAndDeletesOnlyItsOldestSnapshots() throws IOException {
        List<String> foreign = List.of(
                "consul-20250101.snap",
                "backup.snap",
                nameAfter(-9) + ".bak",
                "x" + nameAfter(-9),
                SnapshotNames.at(START.minusSeconds(60), "staging"),
                "consul-1700000000000000000.snap",
                ".praetor-snapshot-000001-running.partial");
        for (String name : foreign) {
            Files.writeString(directory.resolve(name), "keep");
        }
        Files.createDirectory(directory.resolve(nameAfter(-5)));
        LocalDestination local = new LocalDestination(directory);
        BackupSchedule schedule = start(2, List.of(), local);

        for (int hour = 0; hour < 4; hour++) {
            assertThat(nextAttempt()).hasHours(hour);
        }

        assertThat(local.list())
                .hasSize(foreign.size() + 2)
                .containsAll(foreign)
                .contains(nameAfter(2), nameAfter(3));
        assertThat(directory.resolve(nameAfter(-5))).isDirectory();
        assertThat(directory.resolve(nameAfter(3))).hasContent("snapshot");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(nameAfter(3)))))
                .isEqualTo("rw-------");
        assertThat(schedule.statuses())
                .containsExactly(new BackupStatus(local.name(), START.plus(Duration.ofHours(3)), ""));
    }

    @Test
    void retainZeroKeepsEverything() throws IOException {
        LocalDestination local = new LocalDestination(directory.resolve("new/directory"));
        start(0, List.of(), local);
        nextAttempt();
        nextAttempt();

        assertThat(local.list()).containsExactlyInAnyOrder(nameAfter(0), nameAfter(1));
    }

    @Test
    void keepsTheNewSnapshotWhenOthersAreFromTheFuture() throws IOException {
        Files.writeString(directory.resolve(nameAfter(100)), "");
        LocalDestination local = new LocalDestination(directory);
        start(1, List.of(), local);
        nextAttempt();

        assertThat(local.list()).containsExactly(nameAfter(0));
    }

    @Test
    void snapshotsFromTheFutureDisplaceNoOthers() {
        List<String> names = List.of(nameAfter(-2), nameAfter(-1), nameAfter(0), nameAfter(100), nameAfter(101));
        assertThat(SnapshotNames.expired(names, nameAfter(0), 2)).containsExactly(nameAfter(-2), nameAfter(100));
    }

    @Test
    void retriesWithinAMinuteAndClearsTheError() throws IOException {
        Path blocked = Files.writeString(directory.resolve("blocked"), "");
        BackupSchedule schedule = start(1, List.of(), new LocalDestination(blocked));
        List<Long> seconds = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            seconds.add(nextAttempt().toSeconds());
        }
        assertThat(seconds).containsExactly(0L, 5L, 15L, 35L, 75L, 115L);
        assertThat(schedule.consecutiveFailures()).isEqualTo(6);
        assertThat(schedule.statuses().getFirst().lastSuccess()).isNull();
        assertThat(schedule.statuses().getFirst().lastError()).contains(blocked.toString());

        Files.delete(blocked);
        nextAttempt();

        assertThat(schedule.statuses())
                .containsExactly(new BackupStatus(blocked.toString(), START.plusSeconds(155), ""));
        assertThat(schedule.consecutiveFailures()).isZero();
    }

    @Test
    void continuesFromThePreviousStatus() {
        LocalDestination local = new LocalDestination(directory);
        BackupSchedule recent = start(0, List.of(new BackupStatus(local.name(), START.minusSeconds(600), "")), local);
        assertThat(nextAttempt()).hasMinutes(50);
        recent.stop();

        start(0, List.of(new BackupStatus(local.name(), START.plus(Duration.ofDays(9)), "")), local);
        assertThat(nextAttempt())
                .as("a clock that was ahead delays by one interval at most")
                .hasMinutes(110);
    }

    @Test
    void hangingDestinationDelaysNoOtherAndIsInterruptedByStop() throws IOException {
        LocalDestination local = new LocalDestination(directory);
        BackupSchedule schedule = start(0, List.of(), new Hanging(), local);
        timers.advance(Duration.ZERO);
        await().until(attempts::tryAcquire);
        nextAttempt();
        assertThat(local.list()).hasSize(2);
        assertThat(schedule.isSaving()).isTrue();

        schedule.stop();

        await().until(() -> !schedule.isSaving());
        assertThat(timers.waiting()).isZero();
    }

    @Test
    void failedSaveLeavesNoFileAndDeletesNoSnapshot() throws IOException {
        Files.writeString(directory.resolve(nameAfter(-2)), "");
        Files.writeString(directory.resolve(nameAfter(-1)), "");
        LocalDestination local = new LocalDestination(directory);
        SavedSnapshot.Archive failing = out -> {
            out.write(new byte[1 << 20]);
            assertThat(local.list()).filteredOn(name -> name.endsWith(".snap")).hasSize(2);
            throw new IOException("connection reset");
        };

        assertThat(BackupAttempt.run(
                        local,
                        failing,
                        () -> "production",
                        START,
                        new BackupPlan(INTERVAL, 1, List.of(), Recipients.NONE)))
                .isEqualTo(new BackupAttempt(false, "failed to save the snapshot: connection reset"));
        assertThat(local.list()).containsExactlyInAnyOrder(nameAfter(-2), nameAfter(-1));
    }

    /** A server that never responds. */
    private static final class Hanging implements Destination {
        @Override
        public String name() {
            return "s3://hanging";
        }

        @Override
        public void store(String fileName, SavedSnapshot.Archive archive) throws IOException {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }

        @Override
        public List<String> list() {
            return List.of();
        }

        @Override
        public void delete(String fileName) {}
    }
}
