package dev.praetor.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.StandIn;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.model.peering.PeeringBuilder;
import dev.praetor.model.peering.PeeringSync;
import dev.praetor.model.peering.PeeringWrite;
import dev.praetor.server.TestFailures;
import dev.praetor.state.command.Command;
import dev.praetor.state.peering.PeeringStateModule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Imported services in a store whose reserve is used up too. */
class ImportedHealthQuotaTest {

    private final AdmissionCluster cluster = new AdmissionCluster();

    @BeforeEach
    void fill() {
        PeeringWrite peering = new PeeringWrite(
                PeeringWrite.GENERATE, new PeeringBuilder().id("1").name("east").build(), "secret");
        assertThat(apply(new Command(PeeringStateModule.WRITE, peering))).isEmpty();
        assertThat(store("checked", 100, check("up", "passing"))).isEmpty();
        assertThat(store("unchecked", 100)).isEmpty();
        TestFailures.fillStore(cluster.servers, cluster.leader);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static HealthCheck check(String id, String status) {
        return new HealthCheckBuilder()
                .checkId(id)
                .serviceId("i")
                .status(status)
                .build();
    }

    private String store(String name, int count, HealthCheck... checks) {
        List<CheckServiceNode> instances = IntStream.range(1000, 1000 + count)
                .mapToObj(node -> new CheckServiceNode(
                        new NodeBuilder().node("n" + node).build(),
                        new NodeServiceBuilder().id("i").service(name).build(),
                        List.of(checks)))
                .toList();
        return apply(new Command(
                PeeringStateModule.SYNC, PeeringSync.ofService("1", new ImportedService("", name, instances, 0))));
    }

    private String apply(Command command) {
        Consensus consensus = cluster.leader.node.consensus();
        List<String> errors = new ArrayList<>();
        consensus
                .apply(command, consensus.leadership().term())
                .whenDone(outcome -> errors.add(Submission.error(outcome)));
        return errors.getFirst();
    }

    @Test
    void acceptsNewStatusesAndStandIns() {
        assertThat(store("unchecked", 100, check(StandIn.idOf("i"), "critical")))
                .isEmpty();
        assertThat(store("checked", 100, check("up", "critical"))).isEmpty();
    }

    @Test
    void rejectsNewInstancesAndChecks() {
        assertThat(List.of(
                        store("checked", 150, check("up", "critical")),
                        store("checked", 100, check("up".repeat(100), "critical")),
                        store("unchecked", 100, check("up", "critical"))))
                .allSatisfy(error -> assertThat(error).contains("quota exceeded"));
    }
}
