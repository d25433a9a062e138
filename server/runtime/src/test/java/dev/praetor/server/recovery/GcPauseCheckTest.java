package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.doctor.Observation;
import dev.praetor.model.recovery.ServerStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class GcPauseCheckTest {

    @Test
    void warnsAtHalfOfEachServersOwnElectionTimeout() {
        assertThat(GcPauseCheck.of(List.of(server("a", 299, 600), server("b", 700, 1500)))
                        .level())
                .isEqualTo("ok");

        Observation finding = GcPauseCheck.of(List.of(server("b", 700, 1500), server("a", 300, 600)));
        assertThat(finding.level()).isEqualTo("warn");
        assertThat(finding.message()).endsWith(": a 300 of 600 ms, b 700 of 1500 ms");
    }

    @Test
    void skipsServersThatReportNoTimeout() {
        Observation finding = GcPauseCheck.of(List.of(server("a", 5, 600), server("old", 0, 0)));
        assertThat(finding.level()).isEqualTo("ok");
        assertThat(finding.message()).endsWith(": a 5 of 600 ms");
    }

    private static ServerStatus server(String node, long pauseMillis, long timeoutMillis) {
        return new ServerStatus(
                node,
                node,
                false,
                Surveys.position(1, 1, "ab", "", ""),
                "1.0",
                0,
                50,
                100,
                pauseMillis,
                timeoutMillis,
                null,
                0,
                null);
    }
}
