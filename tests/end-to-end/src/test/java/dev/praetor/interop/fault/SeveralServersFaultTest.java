package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.nemesis.Nemeses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests three and five durable servers under the faults that each test lists. With {@code -Dpraetor.soak}, the runs in
 * a network get every fault. There, each server has its own network namespace and a small disk.
 */
@LongRun
@Tag("slow")
final class SeveralServersFaultTest {

    /** Enough for the log and snapshots, with headroom. The disk is full only when a fault fills it. */
    private static final int DISK_MEGABYTES = 192;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void threeServersInANetwork() throws IOException {
        run(
                "three servers in a network",
                3,
                List.of(
                        "kill leader",
                        "partition leader alone",
                        "partition bridge",
                        "partition flapping",
                        "pause leader",
                        "leadership transfers",
                        "snapshot install",
                        "power loss of all",
                        "torn log tail of all",
                        "slow disk of leader",
                        "failing disk of leader",
                        "filled disk of follower",
                        "clock jumps"));
    }

    @Test
    void fiveServersInANetwork() throws IOException {
        run("five servers in a network", 5, List.of("partition halves", "partition leader alone", "kill leader"));
    }

    @Test
    void threeServersOnLoopbackAddresses() throws IOException {
        Profile.require("fault");
        Layout layout = Layout.of(3, false, 0, true);
        List<String> usual = List.of("membership change", "lost disk of leader", "power loss of leader");
        runAndVerify(new FaultRun(
                "three servers on 127.x.y.z", layout, Settings.faults(usual, Nemeses.namesFor(layout)), Seed.VALUE));
    }

    private void run(String title, int servers, List<String> usual) throws IOException {
        Profile.require("fault");
        Settings.require(Cluster.networkUnavailableReason());
        runAndVerify(new FaultRun(
                title,
                Layout.of(servers, true, DISK_MEGABYTES, true),
                Settings.faults(usual, Nemeses.names()),
                Seed.VALUE));
    }

    private void runAndVerify(FaultRun run) throws IOException {
        FaultRun.Result result = run.run(directory);
        assertThat(result.checkResult().violations())
                .as(result.checkResult().report())
                .isEmpty();
        assertThat(result.timelineViolations()).isEmpty();
        assertThat(result.agentViolations()).isEmpty();
        assertThat(result.jobViolations()).isEmpty();
        assertThat(result.checkResult().undecided())
                .isLessThanOrEqualTo(result.checkResult().parts() / 20);
    }
}
