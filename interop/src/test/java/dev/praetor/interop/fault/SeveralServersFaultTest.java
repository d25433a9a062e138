package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests three and five durable servers under every fault. Each server has its own network namespace and a small disk.
 */
@LongRun
@Tag("slow")
final class SeveralServersFaultTest {

    /** Enough for the log and snapshots, with headroom. The disk is full only when a fault fills it. */
    private static final int DISK_MEGABYTES = 192;

    @TempDir
    private Path directory;

    @Test
    void threeServersInANetwork() throws IOException {
        run("three servers in a network", 3, 0.35);
    }

    @Test
    void fiveServersInANetwork() throws IOException {
        run("five servers in a network", 5, 0.25);
    }

    @Test
    void threeServersOnLoopbackAddresses() throws IOException {
        Profile.require("fault");
        runAndVerify(new FaultRun(
                "three servers on 127.x.y.z",
                Layout.of(3, false, 0, true),
                Settings.time(0.1),
                Seed.VALUE,
                Settings::isSelected));
    }

    private void run(String title, int servers, double share) throws IOException {
        Profile.require("fault");
        Settings.require(Cluster.networkUnavailableReason());
        runAndVerify(new FaultRun(
                title,
                Layout.of(servers, true, DISK_MEGABYTES, true),
                Settings.time(share),
                Seed.VALUE,
                Settings::isSelected));
    }

    private void runAndVerify(FaultRun run) throws IOException {
        FaultRun.Result result = run.run(directory);
        assertThat(result.checkResult().violations())
                .as(result.checkResult().report())
                .isEmpty();
        assertThat(result.timelineViolations()).isEmpty();
        assertThat(result.agentViolations()).isEmpty();
        assertThat(result.checkResult().undecided())
                .isLessThanOrEqualTo(result.checkResult().parts() / 20);
    }
}
