package dev.praetor.agent.antientropy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.local.Done;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.build.Seed;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.protocol.CatalogMethods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The health of stored instances reaches a real server although it rejects their definitions. */
class HealthReportsTest {

    private static final String CHECK = "service:web";
    private static final String OF_WEB = "'Node': 'c1', 'ID': '" + SimulatedServers.NODE.id()
            + "', 'Service': {'ID': 'web', 'Service': 'web', 'Port': 9001}";

    private final SimulatedServers servers = new SimulatedServers();
    private final SimulatedAgent agent = new SimulatedAgent(servers, new Random(Seed.VALUE), servers.nodeToken(false));
    private final String webToken = servers.serviceToken("web");

    @BeforeEach
    void registerWeb() {
        call(agent.register("web", 9001, 1, webToken));
        report(CHECK, "passing");
        assertThat(servers.passing()).containsExactly("web:9001");
    }

    @AfterEach
    void close() {
        agent.close();
        servers.close();
    }

    private void call(Reply<Done> reply) {
        List<Outcome<Done>> outcomes = new ArrayList<>();
        reply.whenDone(outcomes::add);
        agent.settle();
        assertThat(outcomes).singleElement().isInstanceOf(Outcome.Success.class);
    }

    private void report(String checkId, String status) {
        agent.report(checkId, status);
        agent.settle();
    }

    private void suspect(String checkId) {
        agent.suspect(checkId);
        agent.settle();
    }

    @Test
    void aStatusChangeIsOneCallAlsoInAFullStore() {
        servers.setFull(true);
        servers.calls.clear();
        report(CHECK, "critical");
        assertThat(servers.passing()).isEmpty();
        assertThat(servers.calls).containsExactly("Catalog.Register");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOldPortOfARejectedUpdateLeavesDiscovery(boolean full) {
        servers.setFull(full);
        call(agent.register("web", 9002, 400, full ? webToken : "99999999-2222-4333-8444-555555555555"));
        assertThat(servers.passing()).isEmpty();
        report(CHECK, "critical");
        report(CHECK, "passing");
        assertThat(servers.checks().get(CHECK).status()).isEqualTo("critical");
        assertThat(servers.checks().get("_unsynced:web").output()).contains("new name, address or port");
        assertThat(agent.rejected()).contains("service web");

        servers.setFull(false);
        call(agent.register("web", 9002, 400, webToken));
        assertThat(servers.passing()).containsExactly("web:9002");
        assertThat(servers.checks()).containsOnlyKeys("serfHealth", CHECK);
    }

    @Test
    void aRejectedUpdateWithTheSamePortKeepsItsHealth() {
        servers.setFull(true);
        call(agent.register("web", 9001, 400, webToken));
        agent.run(Duration.ofMinutes(2));
        report(CHECK, "critical");
        assertThat(servers.passing()).isEmpty();
        report(CHECK, "passing");
        assertThat(servers.passing()).containsExactly("web:9001");
    }

    @Test
    void aCheckWhoseNewDefinitionIsRejectedKeepsItsHealth() {
        call(agent.addCheck("x", "web", "", webToken));
        report("x", "passing");
        servers.setFull(true);
        call(agent.addCheck("x", "web", "more".repeat(100), webToken));
        report("x", "critical");
        assertThat(servers.checks().get("x"))
                .extracting(HealthCheck::status, HealthCheck::notes)
                .containsExactly("critical", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", ""})
    void aFailingCheckThatIsNotStoredKeepsItsInstanceOutUntilItPasses(String owner) {
        servers.setFull(true);
        call(agent.addCheck("x", owner, "", owner.isEmpty() ? agent.token() : webToken));
        assertThat(servers.passing()).isEmpty();
        report("x", "passing");
        assertThat(servers.passing()).containsExactly("web:9001");
        assertThat(agent.rejected()).containsExactly("check x");
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", ""})
    void aFullStoreAcceptsADrainWithALongReasonAndADeletedToken(String owner) {
        Map<String, ?> tagged = Map.of("name", "web", "port", 9001, "tags", List.of("t".repeat(20_000)));
        call(agent.register(tagged, webToken));
        servers.setFull(true);
        servers.delete(webToken);
        call(agent.drain(owner, true, "r".repeat(50_000), webToken));
        assertThat(servers.passing()).isEmpty();
        assertThat(servers.checks().values())
                .filteredOn(HealthCheck::isMaintenance)
                .singleElement()
                .satisfies(
                        drain -> assertThat(drain.notes()).hasSizeLessThan(200).startsWith("rrr"));
        call(agent.drain(owner, false, "", webToken));
        assertThat(servers.passing()).containsExactly("web:9001");
    }

    @Test
    void drainsReturnToTheCatalogAlthoughTheOperatorsTokenIsGone() {
        String operator = servers.token("node 'c1' { policy = 'write' } service 'web' { policy = 'write' }");
        call(agent.drain("web", true, "", operator));
        call(agent.drain("", true, "", operator));
        servers.delete(operator);
        for (String id : List.of("_service_maintenance:web", "_node_maintenance")) {
            servers.asRoot(CatalogMethods.DEREGISTER, "'Node': 'c1', 'CheckID': '" + id + "'");
        }
        agent.run(Duration.ofMinutes(2));
        assertThat(servers.checks())
                .containsOnlyKeys("serfHealth", CHECK, "_service_maintenance:web", "_node_maintenance");
    }

    @Test
    void anInstanceWithADeletedTokenLeavesAndReturnsInAFullStore() {
        servers.delete(webToken);
        servers.setFull(true);
        suspect(CHECK);
        assertThat(servers.checks()).containsOnlyKeys("serfHealth", CHECK, "_suspect:" + CHECK);
        servers.onDelivered = () -> assertThat(servers.passing()).isEmpty();
        report(CHECK, "critical");
        assertThat(servers.checks()).containsOnlyKeys("serfHealth", CHECK);
        servers.onDelivered = () -> {};
        report(CHECK, "passing");
        assertThat(servers.passing()).containsExactly("web:9001");
    }

    @Test
    void aRejectedSuspicionChangesNothingElse() {
        servers.likeConsul = true;
        String checkToken = servers.serviceToken("web");
        call(agent.addCheck("x", "web", "", checkToken));
        report("x", "passing");
        servers.delete(checkToken);
        suspect("x");
        report(CHECK, "critical");
        call(agent.register("web", 9002, 1, webToken));
        report(CHECK, "passing");
        assertThat(servers.passing()).containsExactly("web:9002");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node-only", "node-only with Consul", "none", "deleted"})
    void theFirstSyncRemovesTheSuspicionOfAnEarlierProcess(String agentToken) {
        servers.likeConsul = agentToken.endsWith("Consul");
        if (agentToken.equals("none")) {
            agent.setToken("");
        } else if (agentToken.equals("deleted")) {
            servers.delete(agent.token());
        }
        suspect(CHECK);
        assertThat(servers.checks()).containsKey("_suspect:" + CHECK);
        agent.restart();
        agent.settle();
        assertThat(servers.checks()).containsOnlyKeys("serfHealth", CHECK);
        assertThat(agent.rejected()).isSubsetOf("the node");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDrainThatEndsInAnOutageLeavesACatalogThatTheAgentCannotRead(boolean likeConsul) {
        servers.likeConsul = likeConsul;
        call(agent.drain("web", true, "", webToken));
        servers.network = SimulatedServers.Network.DOWN;
        call(agent.drain("web", false, "", webToken));
        servers.network = SimulatedServers.Network.UP;
        agent.run(Duration.ofSeconds(30));
        assertThat(servers.passing()).containsExactly("web:9001");
    }

    @Test
    void aRemovalSurvivesACrashAlthoughTheAgentCannotReadTheInstance() {
        servers.network = SimulatedServers.Network.DOWN;
        call(Objects.requireNonNull(agent.registrar().deregisterService("web")));
        agent.restart();
        servers.network = SimulatedServers.Network.UP;
        agent.settle();
        assertThat(servers.instances()).isEmpty();
    }

    @Test
    void aNodeWithoutAValidTokenFailsThroughItsInstances() {
        call(agent.addCheck("disk", "", "", agent.token()));
        report("disk", "passing");
        servers.delete(agent.token());
        report("disk", "critical");
        assertThat(servers.passing()).isEmpty();
        report("disk", "passing");
        assertThat(servers.passing()).containsExactly("web:9001");
    }

    @Test
    void anAgentThatStartsWithADeletedTokenSyncsHealthAndKeepsOverriddenTags() {
        call(agent.register(Map.of("name", "web", "port", 9001, "enable_tag_override", true), webToken));
        servers.asRoot(
                CatalogMethods.REGISTER,
                "'Node': 'c1', 'SkipNodeUpdate': true, 'Service': {'Service': 'web', 'Port': 9001, 'Tags': ['primary'],"
                        + " 'EnableTagOverride': true}");
        servers.delete(agent.token());
        agent.restart();
        for (String status : List.of("critical", "passing")) {
            report(CHECK, status);
            assertThat(servers.checks().get(CHECK).status()).isEqualTo(status);
            agent.run(Duration.ofMinutes(2));
        }
        assertThat(servers.passing()).containsExactly("web:9001");
        assertThat(servers.instances().get("web").tags()).containsExactly("primary");
    }

    @Test
    void aReportDefinesNothingAndMarksOnlyStoredRows() {
        servers.asRoot(CatalogMethods.HEALTH_UPDATE, OF_WEB + """
            , 'Checks': [
              {'CheckID': 'service:web', 'ServiceID': 'web', 'Status': 'passing', 'Notes': 'new'},
              {'CheckID': 'other', 'ServiceID': 'web', 'Status': 'passing'},
              {'CheckID': 'serfHealth', 'ServiceID': 'web', 'Status': 'passing', 'Output': 'new'},
              {'CheckID': '_suspect:other', 'ServiceID': 'web', 'Status': 'critical'},
              {'CheckID': '_suspect:serfHealth', 'ServiceID': 'web', 'Status': 'critical'}]\
            """);
        assertThat(servers.checks()).containsOnlyKeys("serfHealth", CHECK);
        assertThat(servers.checks().values()).noneMatch(check -> (check.notes() + check.output()).equals("new"));
    }

    @Test
    void aFullStoreAcceptsOnlyOneMarkerOfEachKind() {
        servers.setFull(true);
        suspect(CHECK);
        for (String id :
                List.of("_suspect:_suspect:" + CHECK, "_suspect:none", "_service_maintenance:db", "_unsynced:db")) {
            assertThatThrownBy(() -> servers.asRoot(
                            CatalogMethods.REGISTER,
                            "'Node': 'c1', 'SkipNodeUpdate': true, 'Check': {'ServiceID': 'web', 'CheckID': '" + id
                                    + "'}"))
                    .hasMessageContaining("State store quota exceeded");
        }
    }

    @Test
    void aStoredMarkerCannotGrowInAFullStore() {
        servers.setFull(true);
        String drain = "'Node': 'c1', 'SkipNodeUpdate': true, 'Check': {'CheckID': '_node_maintenance', 'Name': '%s'}";
        servers.asRoot(CatalogMethods.REGISTER, drain.formatted("n"));
        assertThatThrownBy(() -> servers.asRoot(CatalogMethods.REGISTER, drain.formatted("n".repeat(1_000))))
                .hasMessageContaining("State store quota exceeded");
    }

    @Test
    void aReportForAnotherNodeOrInstanceOrWithAnUnknownStatusIsRejected() {
        Map.of(
                        OF_WEB.replace("bbbbbbbb", "cccccccc"),
                        "Unknown node 'c1' with ID 'cccccccc",
                        OF_WEB.replace("'ID': 'web'", "'ID': 'WEB'"),
                        "Unknown service ID 'WEB'",
                        OF_WEB + ", 'Checks': [{'CheckID': 'x', 'Status': 'fine'}]",
                        "Invalid status 'fine' for check ID 'x'")
                .forEach((request, error) -> assertThatThrownBy(
                                () -> servers.asRoot(CatalogMethods.HEALTH_UPDATE, request))
                        .hasMessageContaining(error));
    }
}
