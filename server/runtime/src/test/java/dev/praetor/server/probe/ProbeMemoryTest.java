package dev.praetor.server.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.consensus.Consensus;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.ClusterRegistration;
import dev.praetor.model.agentless.OwnedCheck;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.probe.ProbeReport;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.server.TestServer;
import dev.praetor.state.catalog.CheckKey;
import dev.praetor.state.command.Command;
import dev.praetor.state.lifecycle.AgentlessCommands;
import java.util.ArrayList;
import java.util.List;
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

    private static ClusterRegistration largeRegistration() {
        String definition =
                "{\"TCP\":\"web\",\"Interval\":\"1s\",\"Header\":{\"X-Tag\":[" + "\"a\",".repeat(20_000) + "\"a\"]}}";
        HealthCheck row = new HealthCheckBuilder()
                .node(Agentless.NODE)
                .checkId("web")
                .serviceId("web")
                .build();
        NodeService service = new NodeServiceBuilder().id("web").service("web").build();
        return new ClusterRegistration(
                "", "web", service, List.of(new OwnedCheck(row, definition)), true, TestServer.NO_TOKEN);
    }

    @Test
    void rejectsALargeDefinitionBeforeTheLog() {
        try (ProbeCluster probes = new ProbeCluster()) {
            long index = probes.state().index();

            assertThatThrownBy(() -> probes.leader().call(AgentlessMethods.REGISTER, largeRegistration()))
                    .hasMessageContainingAll("Check \"web\" is too large", "the limit is 65536");
            assertThat(probes.state().index()).isEqualTo(index);
        }
    }

    @Test
    void probesALargeDefinitionThatAnEarlierReleaseStored() {
        try (ProbeCluster probes = new ProbeCluster()) {
            probes.leader()
                    .node
                    .consensus()
                    .apply(new Command(AgentlessCommands.REGISTER, largeRegistration()), Consensus.ANY_TERM);
            probes.advance(3);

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
