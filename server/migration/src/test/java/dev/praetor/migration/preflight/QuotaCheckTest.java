package dev.praetor.migration.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Version;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.CapacityTag;
import dev.praetor.model.doctor.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaCheckTest {
    private static LanAgent standby(String name, String capacity, MemberStatus status) {
        return new LanAgent(
                name,
                Map.of("role", "consul", "build", "1.21.4:" + Version.REVISION, CapacityTag.TAG, capacity),
                status);
    }

    @ParameterizedTest
    @CsvSource({"74, ok, ''", "75, warn, -Xmx256m", "90, warn, -Xmx320m", "91, fail, -Xmx320m", "500, fail, -Xmx1472m"})
    void theSmallestRunningStandbyDecides(long mebibytes, String level, String heap) {
        Finding finding = QuotaCheck.of(
                mebibytes << 20,
                List.of(
                        standby("large", "4096", MemberStatus.ALIVE),
                        standby("small", "100", MemberStatus.ALIVE),
                        standby("gone", "10", MemberStatus.LEFT)));

        assertThat(finding.level()).isEqualTo(level);
        assertThat(finding.message()).contains(mebibytes + "% of the quota of small");
        assertThat(finding.fix()).contains(heap);
    }

    @Test
    void namesTheHeapIfNoStandbyReportsItsCapacity() {
        Finding finding = QuotaCheck.of(500L << 20, List.of(standby("hidden", "", MemberStatus.ALIVE)));

        assertThat(finding.level()).isEqualTo("ok");
        assertThat(finding.message()).contains("500 MiB", "-Xmx1472m");
    }
}
