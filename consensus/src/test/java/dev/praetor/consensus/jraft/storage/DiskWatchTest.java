package dev.praetor.consensus.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.LeadershipFeed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskWatchTest {
    private final LeadershipFeed feed = new LeadershipFeed(Runnable::run);
    private final List<String> fatal = new ArrayList<>();
    private final DiskWatch disk = new DiskWatch(Path.of("data"), feed, (message, _) -> fatal.add(message));
    private long now;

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
