package dev.praetor.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Consensus;
import dev.praetor.model.backup.BackupReadiness;
import dev.praetor.model.backup.ScheduleOffer;
import dev.praetor.model.backup.SharedSchedule;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.ServerStatusCodec;
import dev.praetor.protocol.BackupMethods;
import dev.praetor.protocol.snapshot.BackupConfig;
import dev.praetor.protocol.snapshot.BackupPlan;
import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.protocol.snapshot.LocalDestination;
import dev.praetor.server.TestServer;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.state.backup.BackupStateModule;
import dev.praetor.state.feature.UsedFeatures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleSharingTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
        # own settings, disabled, source of the stored "hourly", expected
        hourly, false,      , true
        '',     true,       , false
        hourly, false, self , false
        daily,  false, self , true
        '',     false, self , true
        daily,  false, other, false
        '',     true,  other, false
        hourly, false, gone , true
        '',     false, gone , false
        '',     true,  gone , true
        """)
    void storedScheduleFollowsItsServerAndOutlivesIt(
            String settings, boolean disabled, String source, boolean expected) {
        SharedSchedule stored = source == null ? null : new SharedSchedule(source, "hourly");

        assertThat(ScheduleSharing.supersedes(
                        new SharedSchedule("self", settings), disabled, stored, List.of("self", "other")))
                .isEqualTo(expected);
    }

    @Test
    void storesNeitherAnUnneededScheduleNorAnUnconfirmedOffer() {
        try (TestServer server = new TestServer()) {
            server.node.scheduleBackups(new BackupConfig("own", false, _ -> BackupPlan.NONE));
            server.advance(Duration.ofMinutes(1));

            for (String id : List.of(TestServer.ID, "stranger")) {
                assertThat(server.call(BackupMethods.OFFER, new ScheduleOffer(new SharedSchedule(id, "other"), "")))
                        .isFalse();
            }
            assertThat(UsedFeatures.contains(server.node.consensus().snapshot(), Feature.BACKUP_SCHEDULE))
                    .isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        # configured, disabled, read replica, expected
        false, false, false, true
        true,  false, false, false
        false, true,  false, false
        false, false, true,  false
        """)
    void onlyAPossibleLeaderWithoutABlockNeedsTheSchedule(
            boolean configured, boolean disabled, boolean readReplica, boolean expected) {
        BackupReadiness backup = new BackupReadiness(configured, disabled, configured, "", "");
        ServerStatus status =
                new ServerStatus("b", "b", readReplica, ServerStatusCodec.ZERO.raft(), "", 0, 0, 0, 0, 0, backup);

        assertThat(ScheduleSharing.needsSchedule(status)).isEqualTo(expected);
    }

    @Test
    void keepsTheInheritedScheduleWhileARaftSnapshotIsInstalled(@TempDir Path directory) {
        BackupPlan hourly = new BackupPlan(Duration.ofHours(1), 1, List.of(new LocalDestination(directory)));
        try (TestServer server = new TestServer()) {
            Consensus consensus = server.node.consensus();
            new Proposals(server.node.consensus())
                    .propose(BackupStateModule.SHARE_BACKUP_SCHEDULE, new SharedSchedule("other", "hourly"), "")
                    .whenDone(_ -> {});
            EffectivePlan plan = new EffectivePlan(new BackupConfig("", false, _ -> hourly), consensus, null);
            assertThat(plan.get()).isEqualTo(hourly);

            consensus.snapshot().discard();

            assertThat(plan.readiness("")).isEqualTo(new BackupReadiness(false, false, true, "", ""));
        }
    }

    @Test
    void reportsDirectoriesThatAreUnusableOrLostWithTheData(@TempDir Path root) throws IOException {
        Path data = root.resolve("data");
        Destination inside = new LocalDestination(data.resolve("backups"));
        Destination outside = new LocalDestination(root.resolve("data-backups/new"));
        Destination blocked =
                new LocalDestination(Files.createFile(root.resolve("file")).resolve("backups"));

        assertThat(EffectivePlan.directoryProblem(List.of(inside, outside), data))
                .isEmpty();
        assertThat(EffectivePlan.directoryProblem(List.of(inside), data)).contains("inside its data directory");
        assertThat(EffectivePlan.directoryProblem(List.of(outside, blocked), data))
                .contains("cannot write");
    }
}
