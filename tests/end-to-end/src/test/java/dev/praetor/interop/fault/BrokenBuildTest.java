package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.DiskAndClock;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import dev.praetor.interop.fault.workload.CheckResult;
import dev.praetor.interop.fault.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the fault suite detects deliberately broken servers that acknowledge writes too early. */
@Tag("slow")
@Tag("soak")
final class BrokenBuildTest {

    /** Fixed, because the checker is under test here, not the servers. */
    private static final long SEED = 1;

    @TempDir
    private Path directory;

    /** The disk reports syncs that never happened, so the server acknowledges writes that are not durable. */
    @Test
    void detectsWritesAcknowledgedBeforeSync() throws IOException, InterruptedException {
        Profile.require("fault");
        try (Cluster cluster = Cluster.start(Layout.of(1, false, 0, true), directory)) {
            Settings.require(cluster.controlsDisks() ? "" : "disks cannot be made to lie on this machine");
            ServerProcess server = cluster.servers().getFirst();
            DiskAndClock disk = server.faults().orElseThrow();
            disk.lieAboutSyncs();
            try (Workload workload = Workload.start(cluster, new SplittableRandom(SEED))) {
                // Kill before the next snapshot, which would be lost entirely and prevent the restart.
                sleep(Duration.ofSeconds(3));
                server.kill();
                assertThat(disk.losePower()).isPositive();
                disk.stopLyingAboutSyncs();
                // With its mark, the server would notice the loss itself and not start.
                Files.delete(server.data().resolve("consensus/mark"));
                server.start();
                cluster.awaitWritable(Duration.ofSeconds(60));
                CheckResult checkResult = assertViolations(workload.evaluate());
                assertThat(checkResult.violations())
                        .anySatisfy(violation -> assertThat(violation).startsWith("ACKNOWLEDGED WRITES LOST"))
                        .anySatisfy(violation -> assertThat(violation).startsWith("NOT LINEARIZABLE"));
            }
        }
    }

    /** The leader of three servers treats its own vote as a quorum, so it acknowledges uncommitted writes. */
    @Test
    void detectsWritesAcknowledgedWithoutQuorum() throws IOException, InterruptedException {
        Profile.require("fault");
        Settings.require(Cluster.networkUnavailableReason());
        Map<String, String> environment =
                Map.of("JAVA_TOOL_OPTIONS", "-javaagent:" + EarlyCommit.jar(directory.resolve("early-commit.jar")));
        try (Cluster cluster = Cluster.start(new Layout(3, true, 0, false, 5, environment, List.of()), directory);
                Workload workload = Workload.start(cluster, new SplittableRandom(SEED))) {
            assertThat(cluster.servers())
                    .allSatisfy(server -> assertThat(server.log()).contains("BROKEN ON PURPOSE"));
            for (int round = 0; round < 3; round++) {
                long before = workload.tally().total();
                Awaitility.await()
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> workload.tally().total() > before + 300);
                ServerProcess deposed = isolateLeader(cluster);
                // The followers elect a new leader. The old leader keeps acknowledging writes until it notices.
                sleep(Duration.ofSeconds(8));
                cluster.heal();
                // Its history now conflicts with the others', so an operator has to discard it.
                deposed.kill();
                Files.writeString(deposed.data().resolve("consensus/repair"), "");
                deposed.start();
                cluster.awaitWritable(Duration.ofSeconds(90));
                Awaitility.await().until(() -> Files.notExists(deposed.data().resolve("consensus/repair")));
            }
            assertViolations(workload.evaluate());
        }
    }

    private static ServerProcess isolateLeader(Cluster cluster) throws IOException {
        ServerProcess leader = cluster.leader().orElseThrow();
        for (ServerProcess other : cluster.servers()) {
            if (other != leader) {
                cluster.cut(leader, other);
                cluster.cut(other, leader);
            }
        }
        return leader;
    }

    private static CheckResult assertViolations(CheckResult checkResult) {
        System.err.println("=== broken build ===\n" + checkResult.report());
        assertThat(checkResult.violations()).isNotEmpty();
        return checkResult;
    }

    private static void sleep(Duration time) throws InterruptedException {
        boolean counted = new CountDownLatch(1).await(time.toNanos(), TimeUnit.NANOSECONDS);
        assertThat(counted).isFalse();
    }
}
