package dev.praetor.server.journal;

import static dev.praetor.server.journal.EvictionTest.MAX_BYTES;
import static dev.praetor.server.journal.EvictionTest.SETTINGS;
import static dev.praetor.server.journal.EvictionTest.changeTimeout;
import static dev.praetor.server.journal.EvictionTest.flood;
import static dev.praetor.server.journal.EvictionTest.floodValue;
import static dev.praetor.server.journal.EvictionTest.floorOfBusyKey;
import static dev.praetor.server.journal.EvictionTest.recordsUnder;
import static dev.praetor.server.journal.JournalFixture.assertStatus;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.settings.HistorySettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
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
    void aDowngradedServerThatShedsAndCopiesRecordsExposesNoEvictedOnes() {
        HistorySettings large = new HistorySettings(true, Duration.ofDays(7), 64 << 20, List.of());
        HistorySettings small = new HistorySettings(true, Duration.ofDays(7), 12 << 20, List.of());
        try (JournalFixture leader = new JournalFixture(large, null);
                JournalFixture follower = new JournalFixture(small, directory)) {
            for (int round = 0; round < 180; round++) {
                flood(leader, "quiet/" + round, 1);
                flood(leader, "busy", 9);
            }
            follower.replicate(leader);
            long evicted = floorOfBusyKey(follower) - 20;
            follower.speaksOldProtocol = true;
            follower.journal().update(writer -> {
                SectionLog log = writer.manifest.section(Section.KEYS);
                SectionLog old = decodeAsOlderRelease(writer.manifest);
                log.floor = old.floor;
                log.evictions = old.evictions;
                Collections.copy(log.segments, old.segments);
            });
            // Like an older release, this journal does not evict again.
            follower.restart(large, follower.state());
            follower.journal().shed(1);
            follower.maintain();

            assertThat(follower.valueAt(evicted, "busy")).isEqualTo(leader.valueAt(evicted, "busy"));
        }
    }

    @Test
    void anOlderPeerGetsOnlyTheRecordsAboveAllFloors() {
        try (JournalFixture leader = open(false);
                JournalFixture follower = open(false)) {
            changeTimeout(leader);
            flood(leader, "busy", 200);
            follower.speaksOldProtocol = true;
            follower.installSnapshot(leader);

            assertThat(follower.records()).isEqualTo(recordsUnder(leader, "busy"));
            assertThat(follower.journal().keys().floor).isEqualTo(floorOfBusyKey(leader));
            assertThat(follower.journal().keys().evictions.all()).isEmpty();
        }
    }

    @Test
    void anOlderPeerCanConfirmARequestForACopy() {
        try (JournalFixture leader = open(false);
                JournalFixture follower = open(false)) {
            long good = changeTimeout(leader);
            leader.speaksOldProtocol = true;
            follower.installSnapshot(leader);
            assertThat(follower.valueAt(good, "app/timeout")).isEqualTo("30");
        }
    }

    @Test
    void anOlderReleaseReadsAManifestWhoseFloorIsAboveAllEvictions() {
        try (JournalFixture fixture = open(false)) {
            changeTimeout(fixture);
            flood(fixture, "busy", 200);
            Manifest manifest = fixture.view().manifest();
            manifest.section(Section.KEYS).incomplete = true;

            SectionLog old = decodeAsOlderRelease(manifest);
            assertThat(old.floor).isEqualTo(floorOfBusyKey(fixture));
            assertThat(old.floorMillis)
                    .isEqualTo(recordsUnder(fixture, "busy").getFirst().millis() - 1_000);
            assertThat(old.incomplete).isFalse();
            assertThat(Manifest.decode(manifest.encode()).section(Section.KEYS))
                    .usingRecursiveComparison()
                    .isEqualTo(manifest.section(Section.KEYS));
        }
    }

    private static SectionLog decodeAsOlderRelease(Manifest manifest) {
        byte[] encoded = manifest.encode();
        MsgpackWriter appended = new MsgpackWriter();
        manifest.section(Section.KEYS).writeEvictions(appended);
        return Manifest.decode(Arrays.copyOf(encoded, encoded.length - appended.toByteArray().length))
                .section(Section.KEYS);
    }
}
