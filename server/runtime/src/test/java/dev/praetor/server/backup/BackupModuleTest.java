package dev.praetor.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupReportRequest;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.protocol.BackupMethods;
import dev.praetor.protocol.snapshot.BackupConfig;
import dev.praetor.protocol.snapshot.BackupPlan;
import dev.praetor.protocol.snapshot.LocalDestination;
import dev.praetor.server.TestServer;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.state.backup.BackupStateModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupModuleTest {

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private static BackupReportRequest request(String lockKey, String error) {
        return new BackupReportRequest(
                "",
                new BackupReport(lockKey, Duration.ofHours(1), List.of(new BackupStatus("/b", null, error))),
                TestServer.NO_TOKEN);
    }

    private List<BackupReport> reports() {
        return server.call(BackupMethods.LIST, DCSpecificRequestCodec.ZERO);
    }

    @Test
    void clusterWithoutAScheduleStoresNoReport() {
        server.node.backups().configure(new BackupConfig("", false, _ -> BackupPlan.NONE), "");
        server.advance(Duration.ofMinutes(1));

        assertThat(reports()).isEmpty();
    }

    @Test
    void leaderWithoutAScheduleRemovesTheStatusOfAnEarlierOne() {
        new Proposals(server.node.consensus())
                .propose(BackupStateModule.REPORT_BACKUPS, request(BackupReport.EMBEDDED, ""), "")
                .whenDone(_ -> {});
        assertThat(reports()).hasSize(1);

        server.node.backups().configure(new BackupConfig("", false, _ -> BackupPlan.NONE), "");

        assertThat(reports()).isEmpty();
    }

    @Test
    void emptyClusterWaitsAtMostADayForARestore(@TempDir Path directory) throws IOException {
        Instant start = Instant.parse("2026-01-01T00:00:00Z");
        Files.createFile(directory.resolve(SnapshotNames.at(start.minusSeconds(1), "old")));
        ManualClock clock = new ManualClock(start.toEpochMilli());
        var guarded = new GuardedDestination(
                new LocalDestination(directory), server.node.consensus()::snapshot, start, clock);
        assertThat(BackupAttempt.run(guarded, _ -> {}, () -> "new", start, BackupPlan.NONE)
                        .error())
                .contains("the cluster is empty");

        clock.advance(Duration.ofDays(1));
        assertThat(BackupAttempt.run(guarded, _ -> {}, () -> "new", start, BackupPlan.NONE)
                        .saved())
                .isTrue();
    }

    @Test
    void listsASnapshotAgentWhileItsLockKeyExists() {
        server.put("lock", "");
        server.call(BackupMethods.REPORT, request("lock", "disk full"));
        assertThat(reports()).containsExactly(request("lock", "disk full").report());

        server.key("delete", "lock", "", "");

        assertThat(reports()).isEmpty();
    }

    @Test
    void rejectsReportsThatExceedTheLimitsOrPoseAsTheLeaders() {
        assertThat(server.rejection(BackupMethods.REPORT, request("", ""))).contains("needs a LockKey");
        assertThat(server.rejection(BackupMethods.REPORT, request("lock", "x".repeat(70_000))))
                .contains("the limit is 65536");
        for (int i = 0; i < 64; i++) {
            server.put("lock" + i, "");
            server.call(BackupMethods.REPORT, request("lock" + i, ""));
        }
        assertThat(server.rejection(BackupMethods.REPORT, request("another", "")))
                .contains("limit of 64 snapshot schedules");
        assertThat(server.call(BackupMethods.REPORT, request("lock0", "replaced")))
                .isTrue();
    }
}
