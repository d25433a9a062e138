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
import org.junit.jupiter.api.io.TempDir;

/** Tests a single durable server under the listed faults, or with {@code -Dpraetor.soak} under all that apply. */
@LongRun
@Tag("slow")
@Tag("soak")
final class OneServerFaultTest {

    private static final int DISK_MEGABYTES = 128;

    @TempDir
    private Path directory;

    @Test
    void nothingAcknowledgedIsLostAndConsistentReadsAreLinearizable() throws IOException {
        Profile.require("fault");
        Layout layout = Layout.of(1, false, 0, true);
        List<String> usual =
                List.of("power loss of leader", "failing disk of leader", "full disk of leader", "rolling restart");
        runAndVerify(new FaultRun("one server", layout, Settings.faults(usual, Nemeses.namesFor(layout)), Seed.VALUE));
    }

    @Test
    void fullDiskStopsTheServerWithoutDataLoss() throws IOException {
        Profile.require("fault");
        Settings.require(Cluster.networkUnavailableReason());
        runAndVerify(new FaultRun(
                "one server on a small disk",
                Layout.of(1, true, DISK_MEGABYTES, false),
                List.of("filled disk of leader", "kill leader", "torn log tail of leader"),
                Seed.VALUE));
    }

    private void runAndVerify(FaultRun run) throws IOException {
        FaultRun.Result result = run.run(directory);
        assertThat(result.checkResult().violations())
                .as(result.checkResult().report())
                .isEmpty();
        assertThat(result.checkResult().defaultReads())
                .as("one server leads as long as it lives, so its default reads are linearizable too")
                .isEmpty();
    }
}
