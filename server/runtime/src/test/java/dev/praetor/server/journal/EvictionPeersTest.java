package dev.praetor.server.journal;

import static dev.praetor.server.journal.EvictionTest.MAX_BYTES;
import static dev.praetor.server.journal.EvictionTest.SETTINGS;
import static dev.praetor.server.journal.EvictionTest.changeTimeout;
import static dev.praetor.server.journal.EvictionTest.flood;
import static dev.praetor.server.journal.EvictionTest.floodValue;
import static dev.praetor.server.journal.EvictionTest.floorOfBusyKey;
import static dev.praetor.server.journal.JournalFixture.assertStatus;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What peers and earlier releases see of a journal that has evicted records. */
class EvictionPeersTest {

    @TempDir
    private Path directory;

    private JournalFixture open(boolean onDisk) {
        return new JournalFixture(SETTINGS, onDisk ? directory : null);
    }

    @Test
    void aCopyFromAPeerIncludesTheFloorsOfItsBusyKeys() {
        try (JournalFixture leader = open(false);
                JournalFixture follower = open(true)) {
            long good = changeTimeout(leader);
            flood(leader, "busy", 200);
            follower.installSnapshot(leader);

            assertThat(follower.records()).isEqualTo(leader.records());
            assertThat(follower.valueAt(good, "app/timeout")).isEqualTo("30");
            long floor = floorOfBusyKey(leader);
            assertThat(follower.valueAt(floor, "busy")).isEqualTo(floodValue(floor));
            assertStatus(410, () -> follower.valueAt(floor - 1, "busy"));
        }
    }

    @Test
    void aCopyDuringAFloodReachesTheOldestRecordsOfQuietKeys() {
        try (JournalFixture leader = open(false);
                JournalFixture follower = open(false)) {
            long good = changeTimeout(leader);
            flood(leader, "busy", 200);
            leader.pauseBackground();
            flood(leader, "busy", 30);
            leader.resumeWithoutBacklog();
            follower.installSnapshot(leader);
            follower.maintain();

            assertThat(follower.valueAt(good, "app/timeout")).isEqualTo("30");
            assertThat(follower.journal().keys().bytes()).isLessThanOrEqualTo(MAX_BYTES);
        }
    }

    @Test
    void aManifestKeepsTheEvictions() {
        try (JournalFixture fixture = open(false)) {
            changeTimeout(fixture);
            flood(fixture, "busy", 200);
            Manifest manifest = fixture.view().manifest();
            manifest.section(Section.KEYS).incomplete = true;

            assertThat(Manifest.decode(manifest.encode()).section(Section.KEYS))
                    .usingRecursiveComparison()
                    .isEqualTo(manifest.section(Section.KEYS));
        }
    }
}
