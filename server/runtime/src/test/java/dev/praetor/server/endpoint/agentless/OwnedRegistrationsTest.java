package dev.praetor.server.endpoint.agentless;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.AgentlessSettings;
import dev.praetor.model.agentless.CheckHeartbeat;
import dev.praetor.model.agentless.ClusterRegistration;
import dev.praetor.model.agentless.OwnedCheck;
import dev.praetor.model.agentless.OwnedInstanceRequest;
import dev.praetor.model.agentless.OwnedInstances;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.explain.ListingExplanation;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.PraetorMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.server.endpoint.RecentLeadership;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.agentless.CheckDefinitions;
import dev.praetor.state.agentless.StoredDefinition;
import dev.praetor.state.catalog.CatalogReads;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class OwnedRegistrationsTest {

    private static final String TTL = "{'TTL':'10s','DeregisterCriticalServiceAfter':'30s'}";

    private static final String AGENT_ID = "aaaaaaaa-0000-4000-8000-000000000001";

    private final TestCluster cluster = new TestCluster(3);
    private final TestServer leader = start(0);
    private final TestServer follower = start(1);
    private TestServer third = start(2);

    private TestServer start(int number) {
        TestServer server = cluster.start(number);
        server.node.agentless().configure(TestServer.agentApi(50_000));
        return server;
    }

    @BeforeEach
    void elect() {
        seconds(2);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void seconds(int seconds) {
        cluster.timers.advance(Duration.ofSeconds(seconds));
    }

    private <Q, R> TestServer.Call<R> send(Method<Q, R> method, String json) {
        return follower.start(
                method,
                JsonReader.decode(
                        json.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                        method.requestCodec(),
                        JsonMode.STRICT));
    }

    /** The checks are called {@code ID:0}, {@code ID:1} and so on. */
    private static ClusterRegistration registration(String id, String... definitions) {
        List<OwnedCheck> checks = IntStream.range(0, definitions.length)
                .mapToObj(at -> new OwnedCheck(
                        new HealthCheckBuilder()
                                .checkId(id + ":" + at)
                                .status("passing")
                                .build(),
                        definitions[at].replace('\'', '"')))
                .toList();
        return new ClusterRegistration(
                "", id, new NodeServiceBuilder().id(id).service(id).build(), checks, true, TestServer.NO_TOKEN);
    }

    private void register(String id, String... definitions) {
        assertThat(follower.call(AgentlessMethods.REGISTER, registration(id, definitions)))
                .isTrue();
    }

    private boolean beat(String status, String output) {
        return follower.call(
                AgentlessMethods.UPDATE, new CheckHeartbeat("", "web:0", status, output, TestServer.NO_TOKEN));
    }

    private StateSnapshot state() {
        return follower.node.consensus().snapshot();
    }

    private HealthCheck row() {
        return Objects.requireNonNull(CatalogReads.check(state(), Agentless.NODE, "web:0"));
    }

    private List<String> instances() {
        return CatalogReads.services(state(), Agentless.NODE).stream()
                .map(instance -> instance.service().id())
                .toList();
    }

    private void assertExpiresAfter(int seconds) {
        seconds(seconds - 1);
        assertThat(instances()).contains("web");
        seconds(2);
        assertThat(instances()).doesNotContain("web");
        assertThat(CheckDefinitions.get(state(), "web:0")).isNull();
    }

    @Test
    void onlyAChangeOfStatusIsWritten() {
        // A new leader has housekeeping of its own to write.
        seconds(3600);
        register("web", TTL);
        long index = state().index();
        for (int count = 0; count < 50; count++) {
            seconds(9);
            assertThat(beat("passing", "beat " + count)).isTrue();
        }
        assertThat(state().index()).isEqualTo(index);
        assertThat(send(AgentlessMethods.GET, "{'ServiceID':'web'}")
                        .value()
                        .instancesOrEmpty()
                        .getFirst()
                        .checks())
                .extracting(HealthCheck::output)
                .containsExactly("beat 49");
        beat("warning", "slow");
        assertThat(row()).extracting(HealthCheck::status, HealthCheck::output).containsExactly("warning", "slow");
    }

    @Test
    void changeOfStatusReturnsOnlyOnceItIsCommitted() {
        register("web", TTL);
        cluster.delay(0);
        String warning = "{'CheckID':'web:0','Status':'warning'}";
        List<TestServer.Call<Boolean>> calls =
                List.of(send(AgentlessMethods.UPDATE, warning), send(AgentlessMethods.UPDATE, warning));
        assertThat(calls).noneMatch(TestServer.Call::isDone);
        cluster.resume(0);
        assertThat(calls).allMatch(TestServer.Call::value);
    }

    @Test
    void heartbeatThatRacesWithADeregistrationBringsNothingBack() {
        register("web", TTL);
        cluster.delay(0);
        send(AgentlessMethods.DEREGISTER, "{'CheckID':'web:0'}");
        TestServer.Call<Boolean> beat = send(AgentlessMethods.UPDATE, "{'CheckID':'web:0','Status':'warning'}");
        cluster.resume(0);
        seconds(1);
        assertThat(beat.value()).isFalse();
        assertThat(CatalogReads.checks(state(), Agentless.NODE)).isEmpty();
    }

    @Test
    void silentInstanceTurnsCriticalAndExpires() {
        register("web", TTL, TTL);
        beat("passing", "fine");
        seconds(9);
        assertThat(row().status()).isEqualTo("passing");
        seconds(1);
        assertThat(row().output()).isEqualTo("TTL expired (last output before timeout follows): fine");
        assertThat(send(PraetorMethods.EXPLAIN_LISTING, "{'Node':'agentless','ServiceID':'web'}")
                        .value()
                        .listing())
                .extracting(ListingExplanation::agent, ListingExplanation::deregisterAfter, ListingExplanation::until)
                .containsExactly(
                        "cluster",
                        "30s",
                        Instant.ofEpochSecond(cluster.clock.wallMillis() / 1000 + 30)
                                .toString());
        assertExpiresAfter(30);
        assertThat(beat("passing", "")).isFalse();
        assertThat(leader.node.agentless().tracker().expired()).isEqualTo(1);
        assertThat(send(HistoryMethods.LIST, "{'Node':'agentless','Kinds':['check'],'Limit':9}")
                        .value()
                        .records())
                .extracting(record -> record.author().cause())
                .containsExactly("ttl", "ttl", "check-ttl", "check-ttl", "request", "request");
    }

    @ParameterizedTest
    @CsvSource({"0s, 600", "1s, 5", "1m, 60"})
    void leaseStartsAgainAfterAnInterruption(String configured, int lease) {
        register("web", "{'TTL':'1h','DeregisterCriticalServiceAfter':'" + configured + "'}");
        beat("critical", "");
        seconds(lease - 1);
        beat("warning", "");
        beat("critical", "");
        assertExpiresAfter(lease);
    }

    @Test
    void registeringAgainKeepsTheStatusButNotTheLease() {
        register("web", TTL);
        beat("critical", "down");
        seconds(5);
        register("web", TTL);
        assertThat(row().output()).isEqualTo("down");
        assertExpiresAfter(10 + 30);
    }

    @Test
    void replacementOfAnExpiringInstanceGetsItsWholeTtlAndLease() {
        register("web", TTL);
        beat("passing", "fine");
        seconds(39);
        register("web", TTL);
        seconds(20);
        assertThat(row().output()).isEqualTo("TTL expired (last output before timeout follows): fine");
        assertExpiresAfter(20);
    }

    @Test
    void registrationWaitsForAnExpiryInFlight() {
        register("web", TTL);
        seconds(39);
        cluster.delay(0);
        seconds(2);
        TestServer.Call<Boolean> registered = follower.start(AgentlessMethods.REGISTER, registration("web", TTL));
        cluster.resume(0);
        seconds(1);
        assertThat(registered.value()).isTrue();
        assertThat(row().status()).isEqualTo("passing");
    }

    @Test
    void leaseOfANewCheckWaitsForItsFirstResult() {
        String definition = "{\\'TTL\\':\\'1m\\',\\'DeregisterCriticalServiceAfter\\':\\'5s\\'}";
        send(
                        AgentlessMethods.REGISTER,
                        "{'Service':{'Service':'web'},'Checks':[{'Check':{'CheckID':'web:0'},'Definition':'"
                                + definition + "'}]}")
                .value();
        assertThat(row().status()).isEqualTo("critical");
        assertExpiresAfter(60 + 5);
    }

    @Test
    void negativeTimeoutTurnsTheLeaseOff() {
        register("web", "{'TTL':'10s','DeregisterCriticalServiceAfter':'-1s'}");
        seconds(700);
        assertThat(row().status()).isEqualTo("critical");
    }

    @Test
    void heartbeatWhoseWriteIsLostInAnElectionIsRepeatedOnTheNewLeader() {
        register("web", "{'TTL':'1h'}");
        cluster.consensus.isolate(List.of(TestCluster.id(0)));
        TestServer.Call<Boolean> beat = leader.start(
                AgentlessMethods.UPDATE, new CheckHeartbeat("", "web:0", "warning", "", TestServer.NO_TOKEN));
        assertThat(beat.isDone()).isFalse();
        seconds(3);
        cluster.consensus.heal();
        seconds(3);
        assertThat(beat.value()).isTrue();
        assertThat(row().status()).isEqualTo("warning");
    }

    @Test
    void deposedLeaderThatHasNotNoticedAcknowledgesNothing() {
        Leadership before = leader.node.consensus().leadership();
        Consensus unaware = new ForwardingConsensus(leader.node.consensus()) {
            @Override
            public Leadership leadership() {
                return before;
            }
        };
        RecentLeadership recent = new RecentLeadership(unaware, cluster.clock);
        List<Boolean> confirmed = new ArrayList<>();
        recent.confirm().whenDone(outcome -> confirmed.add(outcome instanceof Outcome.Success<Void>));
        cluster.consensus.isolate(List.of(TestCluster.id(0)));
        seconds(3);
        recent.confirm().whenDone(outcome -> confirmed.add(outcome instanceof Outcome.Success<Void>));
        assertThat(confirmed).containsExactly(true, false);
    }

    @Test
    void maintenanceAndInstancesWithoutChecksNeverExpire() {
        register("bare");
        register("web", "{'TTL':'1h'}");
        send(
                        AgentlessMethods.REGISTER,
                        "{'ServiceID':'web','Checks':[{'Check':{'CheckID':'_service_maintenance:web'}}]}")
                .value();
        seconds(700);
        assertThat(instances()).containsExactly("bare", "web");
    }

    @Test
    void heldButHealthyInstanceDoesNotExpire() {
        send(
                        ConfigMethods.APPLY,
                        "{'Entry':{'Kind':'service-defaults','Name':'web','Meta':{'praetor-flap-window':'2m'}}}")
                .value();
        register("web", "{'TTL':'1h','DeregisterCriticalServiceAfter':'5s'}");
        for (int count = 0; count < 3; count++) {
            beat("critical", "");
            beat("passing", "");
        }
        seconds(110);
        assertThat(row().output()).startsWith("Flapping:");
        seconds(15);
        assertThat(row().status()).isEqualTo("passing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"election", "restore"})
    void ttlsAndLeasesStartAgainInFull(String event) {
        register("web", TTL);
        seconds(30);
        register("api", TTL);
        seconds(8);
        if (event.equals("election")) {
            leader.close();
            seconds(1);
        } else {
            TestRestores.restoreCurrentState(leader);
        }
        seconds(9);
        assertThat(CatalogReads.checks(state(), Agentless.NODE, "api"))
                .extracting(HealthCheck::status)
                .containsExactly("passing");
        assertExpiresAfter(21);
    }

    @Test
    void pauseOfTheLeaderExpiresNothing() {
        register("web", TTL);
        cluster.clock.advance(Duration.ofMinutes(5));
        seconds(5);
        assertThat(row().status()).isEqualTo("passing");
    }

    @Test
    void thousandsOfChecksExpireInFewWrites() {
        IntStream.range(0, 2000).forEach(number -> register("web" + number, TTL));
        long index = state().index();
        seconds(41);
        assertThat(instances()).isEmpty();
        assertThat(state().index() - index).isLessThan(50);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        Agentless.Deregister | {'ServiceID':'WEB'}
        Agentless.Deregister | {'CheckID':'web:0'}
        Agentless.Register | {'Service':{'Service':'web'},'ReplaceChecks':true}
        Catalog.Deregister | {'Node':'AGENTLESS'}
        Catalog.Deregister | {'Node':'agentless','CheckID':'Web:0'}
        Catalog.Remove | {'Node':'agentless','ServiceID':'web'}
        Txn.Apply | {'Ops':[{'Service':{'Verb':'delete','Node':'agentless','Service':{'Service':'web'}}}]}
        """)
    void definitionGoesWithItsCheck(String method, String request) {
        register("web", TTL);
        assertThat(send(Objects.requireNonNull(AllMethods.find(method)), request)
                        .failed())
                .isFalse();
        assertThat(CheckDefinitions.all(state())).isEmpty();
        assertThat(leader.node.agentless().tracker().size()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        Agentless.Register | {'Service':{'Service':'new'},'Checks':[{'Check':{'CheckID':'WEB:0'},'Definition':DEFINITION}]} | instance 'web'
        Agentless.Register | {'ServiceID':'api','Checks':[{'Check':{'CheckID':'web:0'},'Definition':DEFINITION}]} | instance 'web'
        Agentless.Register | {'ServiceID':'api','Checks':[{'Check':{'CheckID':'_service_maintenance:web'},'Definition':DEFINITION}]} | maintenance
        Catalog.Register | {'Node':'agentless','SkipNodeUpdate':true,'Check':{'CheckID':'web:0'}} | instance 'web'
        Catalog.Register | {'Node':'Agentless','SkipNodeUpdate':true,'Check':{'Name':'web:0','ServiceID':'api'}} | instance 'web'
        Catalog.Register | {'Node':'agentless','SkipNodeUpdate':true,'Service':{'Service':'new'}} | needs an Address
        Txn.Apply | {'Ops':[{'Check':{'Verb':'set','Check':{'Node':'agentless','CheckID':'web:0','ServiceID':'api'}}}]} | instance 'web'
        Txn.Apply | {'Ops':[{'Service':{'Verb':'set','Node':'agentless','Service':{'Service':'new'}}}]} | needs an Address
        """)
    void noRouteTakesAnotherInstancesCheckOrPublishesTheNodesAddress(String method, String request, String error) {
        register("web", TTL);
        register("api", TTL);
        HealthCheck before = row();

        TestServer.Call<?> call = send(
                Objects.requireNonNull(AllMethods.find(method)),
                request.replace("DEFINITION", "'{\\'TTL\\':\\'1h\\'}'"));

        assertThat(call.failed() ? call.error() : String.valueOf(call.value())).contains(error.replace('\'', '"'));
        assertThat(row()).isEqualTo(before);
        assertThat(instances()).containsExactly("api", "web");
    }

    @Test
    void onlyOneOfTwoRacingRegistrationsGetsACheckId() {
        register("api");
        ClusterRegistration first = registration("web", TTL);
        ClusterRegistration second =
                new ClusterRegistration("", "api", null, first.checks(), false, TestServer.NO_TOKEN);
        cluster.delay(0);
        TestServer.Call<Boolean> winner = follower.start(AgentlessMethods.REGISTER, first);
        TestServer.Call<Boolean> loser = follower.start(AgentlessMethods.REGISTER, second);
        TestServer.Call<TxnResponse> transaction = send(
                TxnMethods.APPLY,
                "{'Ops':[{'Check':{'Verb':'set','Check':{'Node':'agentless','CheckID':'web:0','ServiceID':'api'}}}]}");
        cluster.resume(0);

        assertThat(winner.value()).isTrue();
        assertThat(ErrorCode.parse(loser.error())).isEqualTo(ErrorCode.CONFLICT);
        assertThat(transaction.value().errors()).hasSize(1);
        assertThat(row().serviceId()).isEqualTo("web");
    }

    @Test
    void frozenLeaderDoesNotHoldAHeartbeatAfterAnElection() {
        register("web", TTL);
        cluster.freeze(0);
        TestServer.Call<Boolean> held = send(AgentlessMethods.UPDATE, "{'CheckID':'web:0','Status':'passing'}");
        cluster.consensus.isolate(List.of(TestCluster.id(0)));
        seconds(4);

        assertThat(held.error()).contains("The leader changed");
        assertThat(beat("passing", "")).isTrue();
    }

    @Test
    void limitCountsRegistrationsInFlightAndAllowsReplacements() {
        leader.node.agentless().configure(TestServer.agentApi(2));
        register("web", TTL);
        cluster.delay(0);
        follower.start(AgentlessMethods.REGISTER, registration("api", TTL));
        assertThat(follower.rejection(AgentlessMethods.REGISTER, registration("db", TTL)))
                .contains("agentless.max_checks is 2");
        cluster.resume(0);
        register("web", "{'TTL':'1m'}");
        assertThat(instances()).containsExactly("api", "web");
    }

    @Test
    void quotaCountsTheCopiesOfADefinition() {
        register("web", TTL);
        long before = state().heapBytes();
        register("web", "{'TTL':'10s','Body':'" + "x".repeat(60_000) + "'}");
        assertThat(state().heapBytes() - before).isBetween(170_000L, 190_000L);
        send(AgentlessMethods.DEREGISTER, "{'ServiceID':'web'}").value();
        assertThat(state().heapBytes()).isBetween(before - 10_000, before + 10_000);
    }

    @Test
    void nodeCannotBeGivenAnAgent() {
        register("web");
        assertThat(send(CatalogMethods.REGISTER, "{'Node':'agentless','Address':'a','ID':'" + TestServer.ID + "'}")
                        .error())
                .contains("is reserved");
        String check = "'Check':{'Node':'agentless','CheckID':'serfHealth','ServiceID':'web'}";
        assertThat(send(CatalogMethods.REGISTER, "{'Node':'agentless','SkipNodeUpdate':true," + check + "}")
                        .error())
                .contains("not allowed");
        assertThat(send(TxnMethods.APPLY, "{'Ops':[{'Check':{'Verb':'set'," + check + "}}]}")
                        .value()
                        .errors())
                .hasSize(1);
    }

    @Test
    void nameStaysReservedAfterTheApiIsSwitchedOff() {
        register("web");
        leader.node.agentless().configure(AgentlessSettings.OFF);
        String node = "{'Node':'agentless','Address':'a'}";
        assertThat(send(CatalogMethods.REGISTER, node).error()).contains("is reserved");
        assertThat(send(TxnMethods.APPLY, "{'Ops':[{'Node':{'Verb':'set','Node':" + node + "}}]}")
                        .value()
                        .errors())
                .hasSize(1);
        cluster.gossip.alive(FakeGossip.client("agentless", AGENT_ID));
        seconds(1);
        assertThat(CatalogReads.checks(state(), Agentless.NODE)).isEmpty();
        cluster.gossip.left("agentless");
        seconds(1);
        assertThat(instances()).containsExactly("web");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", AGENT_ID})
    void nodeThatHadTheNameFirstStaysOrdinary(String nodeId) {
        leader.node.agentless().configure(AgentlessSettings.OFF);
        if (!nodeId.isEmpty()) {
            cluster.gossip.alive(FakeGossip.client("agentless", nodeId));
            seconds(1);
            assertThat(CatalogReads.checks(state(), Agentless.NODE)).hasSize(1);
        }
        String node = "{'Node':'agentless','Address':'a','ID':'" + nodeId + "',";
        send(CatalogMethods.REGISTER, node + "'Service':{'Service':'web'}}").value();

        leader.node.agentless().configure(TestServer.agentApi(10));
        send(CatalogMethods.REGISTER, node + "'Service':{'Service':'api'}}").value();
        assertThat(follower.rejection(AgentlessMethods.REGISTER, registration("web", TTL)))
                .contains("rename it");
        assertThat(send(AgentlessMethods.DEREGISTER, "{'ServiceID':'web'}").value())
                .isFalse();
        assertThat(send(AgentlessMethods.LIST, "{}").value().instancesOrEmpty()).isEmpty();
        assertThat(send(PraetorMethods.EXPLAIN_LISTING, "{'Node':'agentless','ServiceID':'web'}")
                        .value()
                        .listing())
                .extracting(ListingExplanation::agent)
                .isNotEqualTo("cluster");
        assertThat(instances()).containsExactly("api", "web");

        send(CatalogMethods.DEREGISTER, "{'Node':'agentless'}").value();
        register("web", TTL);
    }

    @Test
    void blockingQueryWakesOnlyForItsInstance() {
        register("web", TTL);
        long index =
                send(AgentlessMethods.GET, "{'ServiceID':'web'}").value().meta().index();
        TestServer.Call<OwnedInstances> watch =
                follower.start(AgentlessMethods.GET, new OwnedInstanceRequest("", "web", TestServer.blocking(index)));
        register("api", TTL);
        register("web", TTL);
        beat("warning", "");
        assertThat(watch.isDone()).isFalse();
        send(AgentlessMethods.DEREGISTER, "{'ServiceID':'web'}");
        assertThat(watch.value().instances()).isEmpty();
    }

    @Test
    void pastReadShowsEarlierServiceAndNodeChecks() {
        register("web", TTL);
        long index = state().index();
        beat("critical", "");
        send(CatalogMethods.REGISTER, "{'Node':'agentless','SkipNodeUpdate':true,'Check':{'CheckID':'node'}}")
                .value();
        ServiceSpecificRequest past = new ServiceSpecificRequestBuilder()
                .serviceName("web")
                .options(new QueryOptionsBuilder().at(Long.toString(index)).build())
                .build();
        assertThat(follower.call(HealthMethods.SERVICE_NODES, past).nodes())
                .singleElement()
                .satisfies(instance -> assertThat(instance.checks())
                        .extracting(HealthCheck::status)
                        .containsExactly("passing"));
    }

    @Test
    void refusedHeartbeatsExpireNothing() {
        register("web", TTL);
        leader.node.agentless().configure(AgentlessSettings.OFF);
        assertThat(beat("passing", "")).isFalse();
        assertThat(follower.call(AgentlessMethods.REGISTER, registration("api")))
                .isFalse();
        seconds(700);
        assertThat(row().status()).isEqualTo("critical");

        leader.node.agentless().configure(TestServer.agentApi(10));
        assertExpiresAfter(10 + 30);
    }

    @Test
    void leaderWithoutSettingsKeepsServingAndRemovesNothing() {
        register("web", TTL);
        leader.node.agentless().configure(AgentlessSettings.OFF, false);

        assertThat(beat("passing", "")).isTrue();
        register("api");
        seconds(600);
        assertThat(row().status()).isEqualTo("critical");

        leader.node.agentless().configure(TestServer.agentApi(10));
        assertExpiresAfter(40);
    }

    @Test
    void restoredChecksResumeWhileAServerIsDown() {
        third.close();
        try (TestServer source = new TestServer()) {
            source.node.agentless().configure(TestServer.agentApi(2));
            source.call(AgentlessMethods.REGISTER, registration("web", TTL));
            source.call(AgentlessMethods.REGISTER, registration("api", TTL));
            TestRestores.restore(source, leader);
        }
        send(CatalogMethods.DEREGISTER, "{'Node':'agentless','ServiceID':'api'}")
                .value();
        seconds(20);
        assertThat(row().status()).isEqualTo("critical");
        assertThat(CheckDefinitions.all(state()))
                .extracting(StoredDefinition::checkId)
                .containsExactly("web:0");
    }

    @Test
    void restartingServerForwardsHeartbeatsBeforeItKnowsTheCheck() {
        cluster.delay(2);
        register("web", TTL);
        third.close();
        third = start(2);
        follower.close();
        TestServer.Call<Boolean> beat = third.start(
                AgentlessMethods.UPDATE, new CheckHeartbeat("", "web:0", "passing", "", TestServer.NO_TOKEN));
        cluster.resume(2);
        seconds(2);
        assertThat(beat.value()).isTrue();
    }

    /** All work runs on this thread, and a scan of the node would allocate in proportion to its size. */
    @Test
    void costOfOneServiceDoesNotDependOnTheOthers() {
        IntStream.range(0, 100).forEach(number -> register("other" + number, TTL));
        long small = leastAllocation();
        IntStream.range(100, 20_000).forEach(number -> register("other" + number, TTL));
        assertThat(leastAllocation()).isLessThan(small + small / 4);
    }

    private long leastAllocation() {
        com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 20; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            register("web", TTL);
            beat("warning", "");
            send(AgentlessMethods.GET, "{'ServiceID':'web'}").value();
            send(AgentlessMethods.LIST, "{'ServiceName':'web','WithChecks':true}")
                    .value();
            send(HealthMethods.SERVICE_NODES, "{'ServiceName':'web'}").value();
            send(AgentlessMethods.DEREGISTER, "{'ServiceID':'web'}").value();
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        return least;
    }
}
