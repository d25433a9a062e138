package dev.praetor.consensus.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.LeadershipFeed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskWatchTest {
    private final LeadershipFeed feed = new LeadershipFeed(Runnable::run);
    private final List<String> fatal = new ArrayList<>();
    private final List<Runnable> retests = new ArrayList<>();
    private final DiskWatch disk;
    private final Path directory;
    private long now;

    DiskWatchTest(@TempDir Path directory) {
        this.directory = directory;
        SyncSpeed speed = new SyncSpeed(directory, () -> Duration.ofMillis(1500), () -> now, retests::add);
        disk = new DiskWatch(Path.of("data"), speed, feed, (message, _) -> fatal.add(message));
    }

    /** Returns whether the disk counted as slow just before the write ended. */
    private boolean sync(long millis) {
        return disk.sync("append", () -> {
            tick(1, millis);
            return disk.isSlow();
        });
    }

    private void tick(int times, long millis) {
        for (int i = 0; i < times; i++) {
            now += Duration.ofMillis(millis).toNanos();
            disk.tick(now);
        }
    }

    @Test
    void slowSyncsAndPausesAreNoStall() {
        for (int i = 0; i < 100; i++) {
            try (DiskWatch.Write _ = disk.begin("append", DiskWatch.SYNC_LIMIT)) {
                tick(5, 100);
                tick(1, 60_000);
                assertThat(disk.isStalled()).isFalse();
            }
        }
    }

    @Test
    void aDiskIsSlowIfFourSyncsWouldOutlastAnElection() {
        assertThat(sync(374)).isFalse();
        tick(10, 100);
        assertThat(sync(375)).isTrue();
        sync(1);
        sync(1);
        assertThat(disk.isSlow()).as("between two writes").isTrue();
        sync(1);
        assertThat(disk.isSlow()).isFalse();
        assertThat(retests).isEmpty();
    }

    @Test
    void anIdleDiskStaysSlowUntilItIsMeasuredAgain() {
        sync(3000);
        for (int i = 0; i < 3; i++) {
            tick(1, 3_600_000);
            assertThat(disk.isSlow()).isTrue();
            retests.removeFirst().run();
        }
        assertThat(disk.isSlow()).isFalse();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void bypassAndExitApplyOnlyDuringAStall() {
        Leadership successor = new Leadership(2, "b", false);
        feed.publish(new Leadership(1, "a", true));
        try (DiskWatch.Write _ = disk.begin("append", DiskWatch.SYNC_LIMIT)) {
            tick(40, 100);
            disk.bypass(successor);
            assertThat(feed.latest()).isEqualTo(successor);
            disk.giveUp();
            assertThat(disk.rejectsWrites()).isFalse();
            tick(60, 100);
            assertThat(disk.rejectsWrites()).isTrue();
        }
        tick(1, 100);
        disk.bypass(successor);
        disk.giveUp();
        assertThat(feed.latest()).isEqualTo(new Leadership(1, "", false));
        assertThat(fatal).singleElement().asString().contains("stalled for 4s (append, data)");
    }
}
