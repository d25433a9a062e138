package dev.praetor.server.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.check.CheckResult;
import dev.praetor.model.agentless.AgentlessSettings;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.state.catalog.CatalogReads;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExternalNodesTest {

    private final ProbeCluster probes = new ProbeCluster();

    @AfterEach
    void close() {
        probes.close();
    }

    @Test
    void probesOnlyNodesWithTheMetadata() {
        probes.registerNode("DB", true);
        probes.registerNode("plain", false);
        HealthCheck untouched = probes.check("plain");
        probes.advance(20);

        assertThat(probes.observe()).containsOnlyKeys("DB");
        assertThat(probes.calls).as("the interval is raised to one second").hasSize(2);
        assertThat(probes.check("DB").status()).isEqualTo("passing");
        assertThat(probes.check("DB").definition().tcp()).isEqualTo("DB");
        assertThat(probes.check("plain")).isEqualTo(untouched);

        probes.registerNode("DB", false);
        probes.registerNode("plain", true);
        probes.advance(20);
        assertThat(probes.observe()).containsOnlyKeys("plain");
        assertThat(probes.check("DB").status()).isEqualTo("critical");
    }

    @Test
    void probesANodeThatAlreadyHadTheReservedName() {
        probes.leader().node.agentless().configure(AgentlessSettings.OFF);
        probes.registerNode("agentless", true);
        probes.leader().node.agentless().configure(ProbeCluster.settings(true, "127.0.0.1/32", 10));
        probes.advance(2);
        assertThat(probes.observe()).containsOnlyKeys("agentless");
    }

    @Test
    void correctsAStatusThatARegistrationOverwrote() {
        probes.registerNode("db", true);
        probes.advance(2);
        probes.registerNode("db", true);
        probes.advance(2);

        assertThat(probes.check("db").status()).isEqualTo("passing");
    }

    @Test
    void deregistersTheServiceWhenItsLeaseEnds() {
        probes.targets = (_, _) -> CheckResult.critical("refused");
        probes.registerNode("db", true);
        probes.advance(9);
        assertThat(CatalogReads.services(probes.state(), "db")).hasSize(1);

        probes.advance(3);
        assertThat(CatalogReads.services(probes.state(), "db")).isEmpty();
        assertThat(probes.observe()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1})
    void keepsAServiceWithoutAPositiveTimeout(int seconds) {
        probes.targets = (_, _) -> CheckResult.critical("refused");
        probes.registerNode("db", true, Duration.ofSeconds(seconds));
        probes.advance((int) ProbeCluster.DEFAULT_LEASE.toSeconds() + 10);

        assertThat(probes.check("db").output()).isEqualTo("refused");
    }

    @Test
    void aProbeThatWasNotSentStartsNoLeaseEvenAfterAnElection() {
        probes.targets = (_, _) -> CheckResult.notSent("not allowed");
        probes.registerNode("db", true);
        probes.advance(30);
        probes.kill(0);
        probes.advance(30);
        assertThat(probes.check("db").status()).isEqualTo("critical");

        probes.targets = (_, _) -> CheckResult.passing("ok");
        probes.advance(2);
        assertThat(probes.check("db").status()).isEqualTo("passing");
    }

    @Test
    void theLeaseRunsOnlyWhileProbesAreSent() {
        probes.targets = (_, _) -> CheckResult.critical("refused");
        probes.registerNode("db", true);
        probes.advance(6);
        probes.targets = (_, _) -> CheckResult.notSent("not allowed");
        probes.advance(15);
        probes.targets = (_, _) -> CheckResult.critical("refused");
        probes.advance(9);
        assertThat(CatalogReads.services(probes.state(), "db")).hasSize(1);

        probes.advance(4);
        assertThat(CatalogReads.services(probes.state(), "db")).isEmpty();
    }

    @Test
    void switchingOffStopsProbesAndLeases() {
        probes.targets = (_, _) -> CheckResult.critical("refused");
        probes.registerNode("db", true);
        probes.advance(2);

        probes.leader().node.agentless().configure(AgentlessSettings.OFF);
        probes.advance(20);

        assertThat(probes.observe()).isEmpty();
        assertThat(CatalogReads.services(probes.state(), "db")).hasSize(1);
    }

    @Test
    void checksBeyondTheLimitWaitForRoom() {
        probes.leader().node.agentless().configure(ProbeCluster.settings(true, "127.0.0.1/32", 1));
        probes.register("owned");
        probes.registerNode("db", true);
        assertThat(probes.observe()).containsOnlyKeys("owned");

        probes.deregister("agentless", "owned");
        probes.advance(1);
        assertThat(probes.observe()).containsOnlyKeys("db");
    }

    @Test
    void continuesWithoutTheOldLeader() {
        probes.registerNode("db", true);
        probes.advance(2);
        probes.kill(0);
        probes.advance(8);

        assertThat(probes.observe()).containsOnlyKeys("db");
    }
}
