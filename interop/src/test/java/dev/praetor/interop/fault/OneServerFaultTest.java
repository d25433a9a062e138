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

/** Tests a single durable server under every applicable fault. */
@LongRun
@Tag("slow")
final class OneServerFaultTest {

    private static final int DISK_MEGABYTES = 128;

    @TempDir
    private Path directory;

    @Test
    void nothingAcknowledgedIsLostAndConsistentReadsAreLinearizable() throws IOException {
        Profile.require("fault");
        runAndVerify(new FaultRun(
                "one server", Layout.of(1, false, 0, true), Settings.time(0.15), Seed.VALUE, Settings::isSelected));
    }

    @Test
    void fullDiskStopsTheServerWithoutDataLoss() throws IOException {
        Profile.require("fault");
        Settings.require(Cluster.networkUnavailableReason());
        runAndVerify(new FaultRun(
                "one server on a small disk",
                Layout.of(1, true, DISK_MEGABYTES, false),
                Settings.time(0.05),
                Seed.VALUE,
                nemesis -> nemesis.name().matches("filled disk.*|kill leader|torn.*")));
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
