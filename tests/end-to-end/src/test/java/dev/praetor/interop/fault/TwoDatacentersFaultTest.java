package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.fault.cluster.WanLink;
import dev.praetor.interop.fault.workload.CheckResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests two datacenters of three durable servers each, connected by a slow, lossy WAN link that is periodically cut.
 */
@LongRun
@Tag("slow")
@Tag("soak")
final class TwoDatacentersFaultTest {

    @TempDir
    private Path directory;

    @Test
    void datacentersServeDuringAPartitionAndConvergeAfterwards() throws IOException {
        Profile.require("fault");
        Settings.require(WanLink.unavailableReason(directory));
        DatacentersRun.Result result = new DatacentersRun(Seed.rounds(1, 4), Seed.VALUE).run(directory);
        assertThat(result.violations()).isEmpty();
        for (CheckResult checkResult : result.checkResults()) {
            assertThat(checkResult.violations()).as(checkResult.report()).isEmpty();
            assertThat(checkResult.undecided()).isLessThanOrEqualTo(checkResult.parts() / 20);
        }
        assertThat(result.lost())
                .as("the share of packets that the WAN link dropped, which shows that packet loss was tested")
                .isGreaterThan(0.005);
    }
}
