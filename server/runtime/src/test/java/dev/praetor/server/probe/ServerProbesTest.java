package dev.praetor.server.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.check.CheckCidrs;
import dev.praetor.check.CheckResult;
import dev.praetor.check.ProbeBuilder;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.AgentlessSettings;
import dev.praetor.model.agentless.CheckHeartbeat;
import dev.praetor.model.agentless.ClusterDeregistration;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.explain.ExplainHealthRequest;
import dev.praetor.model.maintenance.MaintenanceRequest;
import dev.praetor.model.probe.ProbeOrder;
import dev.praetor.model.probe.ProbeSession;
import dev.praetor.model.probe.ProbeSync;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.PraetorMethods;
import dev.praetor.protocol.ProbeMethods;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ServerProbesTest {

    private static final CheckResult UP = CheckResult.passing("ok");
    private static final CheckResult DOWN = CheckResult.critical("refused");

    private final ProbeCluster probes = new ProbeCluster();

    @AfterEach
    void close() {
        probes.close();
    }

    @Test
    void runsEachCheckOnOneServer() {
        probes.registerMany(300);

        Map<String, Set<Integer>> owners = probes.observe();

        assertThat(owners.values()).hasSize(300).allMatch(servers -> servers.size() == 1);
        for (int server = 0; server < 3; server++) {
            assertThat(Collections.frequency(owners.values(), Set.of(server))).isBetween(70, 130);
        }
        assertThat(probes.calls).hasSize(600);
        assertThat(probes.checks()).extracting(HealthCheck::status).containsOnly("passing");
    }

    @ParameterizedTest
    @CsvSource({"0,true", "1,true", "2,false"})
    void movesOnlyTheChecksOfAFailedServerWithinTenSeconds(int failed, boolean killed) {
        probes.registerMany(30);
        Map<String, Set<Integer>> before = probes.observe();
        List<HealthCheck> rows = probes.checks();

        if (killed) {
            probes.kill(failed);
        } else {
            probes.cluster.freeze(failed);
        }
        probes.advance(8);

        assertThat(probes.observe()).hasSize(30).allSatisfy((target, servers) -> {
            assertThat(servers).hasSize(1).doesNotContain(failed);
            assertThat(before.get(target)).isIn(servers, Set.of(failed));
        });
        assertThat(probes.checks()).isEqualTo(rows);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void aRestartedServerGetsItsChecksBack(int downtime) {
        probes.registerMany(30);
        Map<String, Set<Integer>> before = probes.observe();

        probes.kill(1);
        probes.advance(downtime);
        probes.start(1);
        probes.advance(3);

        assertThat(probes.observe()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aServerCutOffFromTheTargetsTurnsNothingCritical(int cutOff) {
        probes.registerMany(30);
        List<HealthCheck> rows = probes.checks();

        probes.targets = (server, _) -> server == cutOff ? DOWN : UP;
        probes.advance(5);

        assertThat(probes.observe().values())
                .hasSize(30)
                .allMatch(servers -> servers.size() == 1 && !servers.contains(cutOff));
        assertThat(probes.checks()).isEqualTo(rows);
    }

    @Test
    void aServerCutOffFromTheTargetsCausesNoWarningButAnOutageDoes() {
        for (int number = 0; number < 30; number++) {
            String id = "web" + number;
            probes.register(
                    id, new ProbeBuilder().tcp(id).failuresBeforeWarning(1).failuresBeforeCritical(5));
        }
        probes.advance(2);
        List<HealthCheck> rows = probes.checks();

        probes.targets = (server, _) -> server == 1 ? DOWN : UP;
        probes.advance(10);
        assertThat(probes.checks()).isEqualTo(rows);

        probes.targets = (_, _) -> DOWN;
        probes.advance(2);
        assertThat(probes.checks()).extracting(HealthCheck::status).containsOnly("warning");
        probes.advance(5);
        assertThat(probes.checks()).extracting(HealthCheck::status).containsOnly("critical");
    }

    @Test
    void aFailureThatWorsensDuringASecondOpinionIsNotLost() {
        probes.register(
                "web", new ProbeBuilder().tcp("web").failuresBeforeWarning(1).failuresBeforeCritical(2));
        probes.advance(2);
        int owner = probes.calls.getLast().server();

        probes.targets = (_, _) -> DOWN;
        probes.latency = _ -> Duration.ofSeconds(probes.calls.getLast().server() == owner ? 0 : 3);
        probes.advance(6);

        assertThat(probes.check("web").status()).isEqualTo("critical");
    }

    /** Returns the refusal, which is empty if the drain has ended. */
    private String endDrain(String node, String id, int seconds) {
        return probes.leader()
                .call(
                        CatalogMethods.MAINTENANCE_SET_GUARDED,
                        new MaintenanceRequest(
                                "", node, id, false, "", 0, Duration.ofSeconds(seconds), TestServer.NO_TOKEN))
                .refusal();
    }

    @Test
    void aDrainEndsOnlyAfterANewProbeHasSucceeded() {
        probes.register("web", new ProbeBuilder().tcp("web").failuresBeforeCritical(100));
        probes.advance(5);
        probes.targets = (_, _) -> DOWN;
        for (int waited = 1; waited < 5; waited++) {
            assertThat(endDrain(Agentless.NODE, "web", waited)).contains("no new success");
            probes.advance(1);
        }
        assertThat(probes.check("web").status()).isEqualTo("passing");

        probes.targets = (_, _) -> UP;
        endDrain(Agentless.NODE, "web", 5);
        probes.advance(2);
        assertThat(endDrain(Agentless.NODE, "web", 7)).isEmpty();
        assertThat(endDrain(Agentless.NODE, "web", 1)).contains("no new success");
    }

    @Test
    void aDrainEndsOnlyAfterANewHeartbeat() {
        probes.register("web", new ProbeBuilder().ttl(Duration.ofHours(1)), "passing");
        assertThat(endDrain(Agentless.NODE, "web", 60)).contains("no new success");

        probes.leader()
                .call(AgentlessMethods.UPDATE, new CheckHeartbeat("", "web", "passing", "", TestServer.NO_TOKEN));
        probes.advance(2);
        assertThat(endDrain(Agentless.NODE, "web", 1)).contains("no new success");
        assertThat(endDrain(Agentless.NODE, "web", 3)).isEmpty();
    }

    @Test
    void onlyTheServersOwnProbesEndTheDrainOfAnExternalNode() {
        probes.registerNode("ours", true);
        probes.registerNode("theirs", false);
        probes.advance(2);
        assertThat(endDrain("ours", "", 1)).contains("no new success");
        probes.advance(2);
        assertThat(endDrain("ours", "", 3)).isEmpty();
        assertThat(endDrain("theirs", "", 3)).contains("do not run");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aFullDatabaseConfirmsNoFailure(int cutOff) {
        probes.register("web");
        probes.advance(5);
        CheckResult full =
                CheckResult.critical("PostgreSQL db:5432: no connection slot is free for the check (SQLSTATE 53300)");
        probes.targets = (server, _) -> server == cutOff ? DOWN : full;
        probes.advance(6);
        assertThat(probes.check("web").status()).isEqualTo("passing");
    }

    @Test
    void theAgentApiCannotDeregisterAnExclusion() {
        probes.register("db", new ProbeBuilder().postgreSQL("postgres://u@db/x").role("primary"));
        for (int timeline : new int[] {2, 1}) {
            String output =
                    "PostgreSQL db:5432: Success (primary), system 7, timeline %1$d, started %1$d".formatted(timeline);
            probes.targets = (_, _) -> CheckResult.passing(output);
            probes.advance(5);
        }
        assertThat(probes.checks()).extracting(HealthCheck::checkId).contains("_excluded:db");

        ClusterDeregistration request = new ClusterDeregistration("", "", "_excluded:db", TestServer.NO_TOKEN);
        assertThat(probes.leader().call(AgentlessMethods.DEREGISTER, request)).isFalse();
        assertThat(probes.checks()).extracting(HealthCheck::checkId).contains("_excluded:db");
    }

    private void silence(String target, int... servers) {
        Predicate<Integer> silent = server -> IntStream.of(servers).anyMatch(each -> each == server);
        probes.latency = name -> Duration.ofSeconds(
                name.equals(target) && silent.test(probes.calls.getLast().server()) ? 10 : 0);
        long since = probes.cluster.clock.nanoTime();
        probes.targets = (server, name) ->
                name.equals(target) && silent.test(server) && probes.cluster.clock.nanoTime() - since >= 10_000_000_000L
                        ? DOWN
                        : UP;
    }

    private List<String> criticalChecks() {
        return probes.checks().stream()
                .filter(HealthCheck::isCritical)
                .map(HealthCheck::checkId)
                .toList();
    }

    @Test
    void aSilentTargetFailsAfterOneTimeout() {
        probes.register("web");
        probes.advance(5);

        silence("web", 0, 1, 2);
        probes.advance(9);
        assertThat(criticalChecks()).isEmpty();

        probes.advance(4);
        assertThat(criticalChecks()).containsExactly("web");
    }

    @Test
    void aSilentTargetIsSuspectUntilItFails() {
        probes.register("web-1");
        probes.register("web-2");
        probes.advance(5);

        silence("web-1", 0, 1, 2);
        probes.advance(4);
        assertThat(criticalChecks()).containsExactly("_suspect:_silent:web-1@web-1");
        for (int second = 0; second < 10; second++) {
            probes.advance(1);
            assertThat(criticalChecks()).isNotEmpty();
        }

        assertThat(criticalChecks()).containsExactly("web-1");
    }

    @Test
    void aSlowResponseEndsTheSuspicion() {
        probes.register("web-1");
        probes.register("web-2");
        probes.advance(5);

        probes.latency = name -> Duration.ofSeconds(name.equals("web-1") ? 5 : 0);
        probes.advance(4);
        assertThat(criticalChecks()).hasSize(1);

        probes.latency = _ -> Duration.ZERO;
        probes.advance(3);
        assertThat(criticalChecks()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aTargetThatIsSilentForOneServerIsNeitherSuspectNorCritical(int cutOff) {
        probes.register("web-1");
        probes.register("web-2");
        probes.advance(5);
        List<HealthCheck> rows = probes.checks();

        silence("web-1", cutOff);
        for (int second = 0; second < 30; second++) {
            probes.advance(1);
            assertThat(probes.checks()).isEqualTo(rows);
        }
    }

    @Test
    void aServerThatSentNoProbeDoesNotConfirmAFailure() {
        probes.register("web", leased());
        probes.advance(2);
        int owner = probes.calls.getLast().server();

        probes.targets = (server, _) -> server == owner ? DOWN : CheckResult.notSent("not allowed");
        probes.advance(130);

        assertThat(probes.check("web").status()).isEqualTo("critical");
    }

    @Test
    void theLeaseOfAReplacementStartsWithItsOwnFirstFailure() {
        probes.targets = (_, _) -> DOWN;
        probes.register("web", leased());
        probes.advance(8);

        probes.latency = _ -> Duration.ofSeconds(4);
        probes.register("web", leased());
        probes.advance(4 + 9);
        assertThat(probes.checks()).hasSize(1);

        probes.advance(3);
        assertThat(probes.checks()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"critical", "passing"})
    void aNewCheckIsRepeatedUntilItPassesAndKeepsItsInitialStatusMeanwhile(String initial) {
        probes.targets = (_, _) -> DOWN;
        probes.register("web", new ProbeBuilder().tcp("web").interval(Duration.ofHours(100_000)), initial);
        probes.advance(2);
        assertThat(probes.check("web").status()).isEqualTo(initial);

        probes.targets = (_, _) -> UP;
        probes.advance(3);

        assertThat(probes.check("web").status()).isEqualTo("passing");
        assertThat(probes.check("web").output()).isEqualTo("ok");
        probes.advance(10);
        assertThat(probes.observe()).isEmpty();
    }

    private static ProbeBuilder leased() {
        return new ProbeBuilder().tcp("web").deregisterCriticalServiceAfter(Duration.ofSeconds(10));
    }

    @Test
    void aCutOffServerKeepsNeitherNewNorRecoveredChecksCritical() {
        probes.targets = (server, _) -> server == 1 ? DOWN : UP;
        probes.registerMany(30);
        probes.advance(1);
        assertThat(probes.checks()).extracting(HealthCheck::status).containsOnly("passing");

        probes.targets = (_, _) -> DOWN;
        probes.advance(2);
        assertThat(probes.checks()).extracting(HealthCheck::status).containsOnly("critical");

        probes.targets = (server, _) -> server == 2 ? DOWN : UP;
        probes.advance(62);
        assertThat(probes.checks()).extracting(HealthCheck::status).containsOnly("passing");
    }

    @Test
    void aSecondServerConfirmsAFailureWithOneProbe() {
        probes.registerMany(1);
        int owner = probes.calls.getLast().server();

        probes.targets = (_, _) -> DOWN;
        probes.advance(10);

        assertThat(probes.calls).filteredOn(call -> call.server() != owner).hasSize(1);
        ExplainHealthRequest request = new ExplainHealthRequest("", "web0", "", "", TestServer.DEFAULT);
        assertThat(probes.server(1)
                        .call(PraetorMethods.EXPLAIN_HEALTH, request)
                        .explanation()
                        .checks())
                .singleElement()
                .satisfies(check -> {
                    assertThat(check.output()).isEqualTo("refused");
                    assertThat(check.probedBy()).isEqualTo("server-" + owner);
                    assertThat(check.cure()).contains("server-" + owner).doesNotContain("agent on");
                });
    }

    @Test
    void replacesASecondServerThatFails() {
        probes.registerMany(30);

        probes.cluster.freeze(2);
        probes.targets = (_, _) -> DOWN;
        probes.advance(10);

        assertThat(probes.checks()).extracting(HealthCheck::status).containsOnly("critical");
    }

    @Test
    void theLeaderDecidesAloneOnlyAfterWaitingForTheOthers() {
        probes.registerMany(10);

        probes.cluster.freeze(1);
        probes.cluster.freeze(2);
        probes.targets = (_, _) -> DOWN;
        probes.advance(15);
        assertThat(probes.checks()).extracting(HealthCheck::status).containsOnly("passing");

        probes.advance(10);
        assertThat(probes.checks()).extracting(HealthCheck::status).containsOnly("critical");
    }

    @Test
    void anElectionDoesNotSkipThresholds() {
        probes.register(
                "web", new ProbeBuilder().tcp("web").failuresBeforeCritical(10).successBeforePassing(10));
        probes.advance(9);
        assertThat(probes.check("web").status()).isEqualTo("critical");
        probes.advance(3);

        probes.targets = (_, _) -> DOWN;
        probes.kill(0);
        probes.advance(8);
        assertThat(probes.check("web").status()).isEqualTo("passing");

        probes.advance(8);
        assertThat(probes.check("web").status()).isEqualTo("critical");
    }

    @Test
    void writesOutputAloneOncePerUpdateInterval() {
        probes.targets = (_, _) -> CheckResult.passing("run " + probes.calls.size());
        probes.register("web");
        probes.advance(1);
        Set<String> outputs = new HashSet<>();
        for (int second = 0; second < 50; second++) {
            probes.advance(1);
            outputs.add(probes.check("web").output());
        }
        assertThat(outputs).hasSize(3);
    }

    @Test
    void writesAChangeBetweenTheOtherRoleAndAFailureAtOnce() {
        String otherRole = "PostgreSQL db:5432: wrong role: the server is a replica";
        probes.targets = (_, _) -> CheckResult.critical(otherRole);
        probes.register("web");
        probes.advance(3);
        for (String output : List.of("PostgreSQL db:5432: connection refused", otherRole)) {
            probes.targets = (_, _) -> CheckResult.critical(output);
            probes.advance(6);
            assertThat(probes.check("web").output()).isEqualTo(output);
        }
    }

    @Test
    void writesANewTimelineAtOnceAndKeepsAFullDatabasePassing() {
        probes.register("web");
        for (int timeline = 1; timeline <= 3; timeline++) {
            String output = "PostgreSQL db:5432: Success (primary), system 7, timeline " + timeline + ", started 1";
            probes.targets = (_, _) -> CheckResult.passing(output);
            probes.advance(6);
            assertThat(probes.check("web").output()).isEqualTo(output);
        }
        probes.targets = (_, _) ->
                CheckResult.critical("PostgreSQL db:5432: no connection slot is free for the check (SQLSTATE 53300)");
        probes.advance(6);
        assertThat(probes.check("web").status()).isEqualTo("passing");
    }

    @Test
    void ignoresTheResultOfAReplacedDefinition() {
        probes.latency = target -> target.equals("new") ? Duration.ofSeconds(9) : Duration.ofMillis(50);
        probes.register("web");
        probes.cluster.timers.advance(Duration.ofMillis(1100));
        assertThat(probes.calls).hasSize(1);
        assertThat(probes.running).isZero();

        probes.register("web", new ProbeBuilder().tcp("new"));

        assertThat(probes.observe()).containsOnlyKeys("new");
        assertThat(probes.check("web").status()).isEqualTo("critical");
    }

    @Test
    void usesTheLeadersNetworksOnEveryServer() {
        probes.registerMany(30);
        probes.leader().node.agentless().configure(ProbeCluster.settings(false, "127.9.0.0/16", 100));
        probes.advance(1);
        probes.observe();

        assertThat(probes.calls)
                .extracting(ProbeCluster.Call::allowed)
                .containsOnly(CheckCidrs.parse(List.of("127.9.0.0/16")));
    }

    @Test
    void sendsNoProbesWhileTheNetworksAreUnknown() {
        probes.registerMany(1);
        probes.leader().node.agentless().configure(AgentlessSettings.OFF, false);
        probes.advance(1);
        assertThat(probes.observe()).isEmpty();
        assertThat(probes.check("web0").status()).isEqualTo("passing");

        probes.leader().node.agentless().configure(ProbeCluster.settings(false, "127.9.0.0/16", 100));
        probes.advance(1);
        assertThat(probes.observe()).containsOnlyKeys("web0");
    }

    @Test
    void resumesAfterARestoreAndStopsAfterDeregistration() {
        probes.registerMany(1);
        TestRestores.restoreCurrentState(probes.leader());
        probes.advance(10);
        assertThat(probes.observe()).containsOnlyKeys("web0");

        probes.deregister("agentless", "web0");
        probes.advance(1);
        assertThat(probes.observe()).isEmpty();

        probes.register("again");
        assertThat(probes.observe()).containsOnlyKeys("again");
    }

    @Test
    void slowTargetsDoNotStarveTheOthers() {
        int slots = 3 * (ProbeLanes.FAST_SLOTS + ProbeLanes.SLOW_SLOTS);
        probes.register("quick");
        probes.registerMany(slots + 500);

        probes.latency = target -> target.equals("quick") ? Duration.ZERO : Duration.ofMinutes(1);
        probes.advance(8);

        assertThat(probes.observe()).containsKey("quick");
        assertThat(probes.mostRunning).isLessThanOrEqualTo(slots);
        assertThat(probes.checks()).extracting(HealthCheck::status).containsOnly("passing");
    }

    @Test
    void acceptsOrdersOnlyFromTheLeader() {
        probes.registerMany(30);
        ProbeSession guessed = new ProbeSession(TestCluster.id(0), TestCluster.id(1), new UUID(1, 2).toString());
        ProbeOrder order = new ProbeOrder(1, "{\"TCP\":\"other\",\"Interval\":\"1s\"}", "", true, false, false);
        ProbeSync sync = new ProbeSync(guessed, List.of(), Duration.ZERO, 10, List.of(order), List.of());

        assertThat(probes.server(1).rejection(ProbeMethods.OPEN, guessed)).contains("only the leader");
        assertThat(probes.server(1).rejection(ProbeMethods.SYNC, sync)).contains("unknown probe session");
        assertThat(probes.observe()).hasSize(30).doesNotContainKey("other");
    }
}
