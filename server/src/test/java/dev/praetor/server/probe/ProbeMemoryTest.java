package dev.praetor.server.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.check.ProbeBuilder;
import dev.praetor.model.probe.ProbeReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProbeMemoryTest {

    @Test
    void largeProbesTakeTurnsAndSmallOnesDoNotWait() {
        List<String> started = new ArrayList<>();
        LargeProbes<String> probes = new LargeProbes<>(1_000_000, started::add);
        probes.submit("first", 600_000);
        probes.submit("stopped", 600_000);
        probes.submit("over the limit", 2_000_000);
        probes.submit("last", 100_000);
        probes.submit("small", LargeProbes.SMALL_BYTES);
        probes.remove("small");
        probes.remove("stopped");
        assertThat(started).containsExactly("first", "small");

        probes.remove("first");
        assertThat(started).containsExactly("first", "small", "over the limit");
        probes.remove("over the limit");
        probes.submit("first", 900_000);
        assertThat(started).containsExactly("first", "small", "over the limit", "last", "first");
    }

    /** The helper proposes the command directly, as an earlier release without the size limit did. */
    @Test
    void keepsProbingAStoredDefinitionThatWouldNowBeRejected() {
        try (ProbeCluster probes = new ProbeCluster()) {
            probes.register(
                    "web", new ProbeBuilder().tcp("web").header(Map.of("X-Tag", Collections.nCopies(20_000, "a"))));
            probes.advance(2);

            assertThat(probes.check("web").status()).isEqualTo("passing");
            assertThat(probes.observe()).containsOnlyKeys("web");
        }
    }

    @Test
    void externalDefinitionsFitAgainWhenAnotherIsReplacedOrRemoved() {
        DefinitionMemory memory = new DefinitionMemory(10_000);
        CheckKey first = new CheckKey("node", "first");
        CheckKey second = new CheckKey("node", "second");
        String definition = "x".repeat(3_000);

        assertThat(memory.tryPut(first, definition)).isTrue();
        assertThat(memory.tryPut(first, definition)).isTrue();
        assertThat(memory.tryPut(second, definition)).isFalse();
        memory.remove(first);
        assertThat(memory.tryPut(second, definition)).isTrue();
    }

    @Test
    void unsentReportsKeepTheirStatusWhenTheirOutputsDoNotFit() {
        UnsentReports unsent = new UnsentReports(100_000);
        String output = "x".repeat(80_000);
        unsent.put(new ProbeReport(1, "passing", output, false));
        unsent.put(new ProbeReport(2, "critical", output, true));

        assertThat(unsent.take().reports()).containsExactly(new ProbeReport(1, "passing", output, false));
        assertThat(unsent.take().reports()).singleElement().satisfies(report -> {
            assertThat(report.status()).isEqualTo("critical");
            assertThat(report.inconclusive()).isTrue();
            assertThat(report.output()).hasSizeLessThan(200).contains("truncated");
        });
        unsent.put(new ProbeReport(3, "passing", output, false));
        assertThat(unsent.take().reports()).containsExactly(new ProbeReport(3, "passing", output, false));
    }
}
