package dev.praetor.server.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.EnrollmentTag;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.EnrollmentCommand;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestFailures;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.server.auth.NodeTokens;
import dev.praetor.server.join.NodeCertificates;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.Command;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.session.GetSession;
import dev.praetor.state.session.ListSessions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** semantics.md 4.8, 4.9; wire-gossip.md rows 9.6 and section 10. */
class MemberReconcilerTest {

    private static final String ID = "22222222-2222-3333-4444-555555555555";
    private static final String OTHER_ID = "33333333-2222-3333-4444-555555555555";

    private final TestCluster cluster = new TestCluster(1);
    private final FakeGossip gossip = cluster.gossip;

    @AfterEach
    void close() {
        cluster.close();
    }

    private TestServer leader() {
        return cluster.start(0);
    }

    private static @Nullable Node node(TestServer server, String name) {
        return CatalogReads.node(server.node.consensus().snapshot(), name);
    }

    private static HealthCheck serfHealth(TestServer server, String name) {
        return Objects.requireNonNull(CatalogReads.check(server.node.consensus().snapshot(), name, "serfHealth"));
    }

    private static long lastLogIndex(TestServer server) {
        return server.node.consensus().stats().lastLogIndex();
    }

    @Test
    void registersJoiningClientWithPassingCheck() {
        TestServer server = leader();
        gossip.alive(FakeGossip.client("web-1", ID));
        assertThat(node(server, "web-1")).satisfies(node -> {
            assertThat(node.id()).isEqualTo(ID);
            assertThat(node.address()).isEqualTo("127.0.0.9");
        });
        assertThat(serfHealth(server, "web-1").status()).isEqualTo("passing");
        assertThat(CatalogReads.services(server.node.consensus().snapshot(), "web-1"))
                .isEmpty();
    }

    @Test
    void correctsTheDatacenterOfARestoredNode() {
        try (TestCluster earlier = new TestCluster(1)) {
            TestServer source = earlier.start(0);
            RegisterRequest old = new MemberEntry("old", "web-1", ID, "127.0.0.9", null)
                    .registerAlive(source.node.consensus().snapshot());
            source.node
                    .consensus()
                    .apply(
                            new Command(MessageType.REGISTER, old),
                            source.node.consensus().stats().term())
                    .whenDone(_ -> {});
            assertThat(node(source, "web-1").datacenter()).isEqualTo("old");
            TestServer server = leader();
            TestRestores.restore(source, server);

            gossip.alive(FakeGossip.client("web-1", ID));

            assertThat(node(server, "web-1").datacenter()).isEqualTo("dc1");
        }
    }

    @Test
    void aRestoreDoesNotBringBackTheOldHealthOfMembers() {
        try (TestCluster earlier = new TestCluster(1)) {
            TestServer source = earlier.start(0);
            TestServer server = leader();
            for (FakeGossip pool : List.of(earlier.gossip, gossip)) {
                pool.alive(FakeGossip.client("old-primary", ID));
                pool.alive(FakeGossip.client("recovered", OTHER_ID));
            }
            earlier.gossip.failed("recovered");
            gossip.failed("old-primary");
            gossip.alive(FakeGossip.client("added", UUID.randomUUID().toString()));

            TestRestores.restore(source, server);

            assertThat(List.of("old-primary", "recovered", "added"))
                    .map(name -> serfHealth(server, name).status())
                    .containsExactly("critical", "passing", "passing");
        }
    }

    @Test
    void fullPassReachesEveryMemberOfALargePool() {
        List<String> names =
                IntStream.range(0, 501).mapToObj(number -> "web-" + number).toList();
        names.forEach(
                name -> gossip.alive(FakeGossip.client(name, UUID.randomUUID().toString())));
        TestServer server = leader();
        assertThat(names).allMatch(name -> node(server, name) != null);
    }

    @Test
    void aServerThatComesBackAsAClientLosesTheConsulService() {
        TestServer server = leader();
        gossip.alive(FakeGossip.server("former", ID, 8400, Map.of()));
        assertThat(CatalogReads.service(server.node.consensus().snapshot(), "former", "consul"))
                .isNotNull();

        gossip.alive(FakeGossip.client("former", ID));

        assertThat(CatalogReads.service(server.node.consensus().snapshot(), "former", "consul"))
                .isNull();
        assertThat(serfHealth(server, "former").status()).isEqualTo("passing");
    }

    @Test
    void failedMemberLosesSessionsAndIsCriticalUntilItReturns() {
        TestServer server = leader();
        gossip.alive(FakeGossip.client("web-1", ID));
        server.call(
                SessionMethods.APPLY,
                new SessionRequest(
                        "",
                        "create",
                        new SessionBuilder()
                                .node("web-1")
                                .nodeChecks(List.of("serfHealth"))
                                .build(),
                        TestServer.NO_TOKEN));
        gossip.failed("web-1");
        assertThat(serfHealth(server, "web-1")).satisfies(check -> {
            assertThat(check.status()).isEqualTo("critical");
            assertThat(check.output()).isEqualTo("Agent not live or unreachable");
        });
        assertThat(new ListSessions().run(server.node.consensus().snapshot()).value())
                .isEmpty();
        gossip.alive(FakeGossip.client("web-1", ID));
        assertThat(serfHealth(server, "web-1").status()).isEqualTo("passing");
    }

    @Test
    void deregistersLeftAndReapedMembers() {
        TestServer server = leader();
        gossip.alive(FakeGossip.client("web-1", ID));
        gossip.alive(FakeGossip.client("web-2", OTHER_ID));
        gossip.left("web-1");
        assertThat(node(server, "web-1")).isNull();
        gossip.failed("web-2");
        gossip.reaped("web-2");
        assertThat(node(server, "web-2")).isNull();
    }

    @Test
    void ignoresFailedMemberMissingFromCatalog() {
        TestServer server = leader();
        gossip.alive(FakeGossip.client("web-1", ID));
        server.call(
                CatalogMethods.DEREGISTER,
                new dev.praetor.model.request.DeregisterRequest("", "web-1", "", "", "", TestServer.NO_TOKEN));
        gossip.failed("web-1");
        assertThat(node(server, "web-1")).isNull();
    }

    @Test
    void ignoresMembersThatAreNotAgents() {
        TestServer server = leader();
        gossip.alive(new dev.praetor.gossip.Member(
                "stranger",
                FakeGossip.client("x", ID).address(),
                Map.of(),
                MemberStatus.ALIVE,
                FakeGossip.client("x", ID).versions()));
        server.advance(Duration.ofMinutes(2));
        assertThat(node(server, "stranger")).isNull();
    }

    @Test
    void updatesAddressAndPreservesRestOfNode() {
        TestServer server = leader();
        server.call(
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .node("web-1")
                        .id(ID)
                        .address("10.0.0.1")
                        .nodeMeta(Map.of("rack", "7"))
                        .taggedAddresses(Map.of("lan", "10.0.0.1"))
                        .service(new NodeServiceBuilder().service("web").build())
                        .build());
        gossip.alive(FakeGossip.client("web-1", ID));
        assertThat(node(server, "web-1")).satisfies(node -> {
            assertThat(node.address()).isEqualTo("127.0.0.9");
            assertThat(node.meta()).containsEntry("rack", "7");
            assertThat(node.taggedAddresses()).containsEntry("lan", "10.0.0.1");
        });
        assertThat(CatalogReads.services(server.node.consensus().snapshot(), "web-1"))
                .hasSize(1);
    }

    @Test
    void writesOnlyDifferences() {
        TestServer server = leader();
        gossip.alive(FakeGossip.client("web-1", ID));
        gossip.failed("web-1");
        // By then the leader has reported its datacenter's mesh gateways.
        server.advance(Duration.ofSeconds(5));
        long before = lastLogIndex(server);
        gossip.failed("web-1");
        server.advance(Duration.ofMinutes(10));
        assertThat(lastLogIndex(server)).isEqualTo(before);
    }

    @Test
    void keepsLiveNodeWhenAnotherIdClaimsItsName() { // row 4.3
        TestServer server = leader();
        gossip.alive(FakeGossip.client("web-1", ID));
        gossip.alive(FakeGossip.client("WEB-1", OTHER_ID));
        assertThat(node(server, "web-1"))
                .satisfies(node -> assertThat(node.id()).isEqualTo(ID));
    }

    @Test
    void copyCannotTakeTheNodeIdOfALiveAgent() {
        TestServer server = leader();
        gossip.alive(FakeGossip.client("original", ID));
        gossip.alive(FakeGossip.client("copy", ID));
        server.advance(Duration.ofMinutes(2));
        RegisterRequest sync = new RegisterRequestBuilder()
                .node("copy")
                .id(ID)
                .address("10.0.0.2")
                .skipNodeUpdate(true)
                .build();

        assertThat(server.rejection(CatalogMethods.REGISTER, sync))
                .startsWith("Node \"copy\" cannot use the node ID \"" + ID
                        + "\", which belongs to the live agent \"original\"");
        assertThat(node(server, "copy")).isNull();
        assertThat(serfHealth(server, "original").status()).isEqualTo("passing");

        // This is also how a rename looks: the old name stays alive until its failure is detected.
        gossip.failed("original");
        assertThat(node(server, "original")).isNull();
        assertThat(serfHealth(server, "copy").status()).isEqualTo("passing");
    }

    @Test
    void membersThatCannotBeRegisteredAreNamedAndHoldUpNoOther() {
        TestServer server = leader();
        gossip.alive(FakeGossip.client("original", ID));
        gossip.alive(FakeGossip.client("copy", ID));
        gossip.alive(FakeGossip.server("rival", UUID.randomUUID().toString(), 8400, Map.of("bootstrap", "1")));
        server.advance(Duration.ofSeconds(5));
        long index = lastLogIndex(server);

        server.advance(Duration.ofMinutes(2));
        assertThat(lastLogIndex(server) - index).isZero();
        assertThat(TestFailures.of(server))
                .satisfiesExactly(
                        copy -> assertThat(copy).startsWith("node \"copy\"").contains("belongs to the live agent"),
                        rival -> assertThat(rival).startsWith("node \"rival\"").contains("bootstrap mode"));
        gossip.alive(FakeGossip.client("web-1", OTHER_ID));
        gossip.failed("web-1");
        assertThat(serfHealth(server, "web-1").status()).isEqualTo("critical");

        gossip.reaped("copy");
        gossip.reaped("rival");
        assertThat(TestFailures.of(server)).isEmpty();
    }

    @Test
    void copyOfAServerThatLeavesDoesNotRemoveTheOriginalFromRaft() {
        try (TestCluster three = new TestCluster(3)) {
            TestServer server = three.start(0);
            three.start(1);
            three.start(2);
            server.advance(TestCluster.ELECTION.plusSeconds(5));

            three.gossip.alive(FakeGossip.server("copy", TestCluster.id(1), 8400, Map.of()));
            three.gossip.left("copy");

            assertThat(server.node.consensus().members()).hasSize(3);
            assertThat(node(server, "server-1")).isNotNull();
        }
    }

    @Test
    void revokedMemberStaysOutOfTheCatalog() {
        TestServer server = leader();
        Instant now = Instant.ofEpochMilli(cluster.clock.wallMillis());
        EnrolledNode enrolled = new EnrolledNode("web-1", OTHER_ID, false, 0, 0);
        EnrollmentCommand init = EnrollmentCommand.init(
                NodeCertificates.newAuthority("dc1", "consul", Duration.ofHours(1), now),
                enrolled,
                NodeTokens.create(enrolled, "dc1", now));
        server.node.consensus().apply(new Command(JoinStateModule.ENROLLMENT, init), Consensus.ANY_TERM);

        joinWithEnrollment("web-1", ID, "44444444-replaced");
        joinWithEnrollment("removed", new UUID(1, 1).toString(), OTHER_ID);
        joinWithEnrollment("manual", new UUID(1, 2).toString(), "");
        server.advance(Duration.ofMinutes(2));
        assertThat(node(server, "web-1")).isNull();
        assertThat(node(server, "removed")).isNull();
        assertThat(node(server, "manual")).isNotNull();

        joinWithEnrollment("web-1", ID, OTHER_ID);
        assertThat(serfHealth(server, "web-1").status()).isEqualTo("passing");
    }

    private void joinWithEnrollment(String name, String id, String enrollmentId) {
        dev.praetor.gossip.Member client = FakeGossip.client(name, id);
        gossip.alive(new dev.praetor.gossip.Member(
                name,
                client.address(),
                new EnrollmentTag(enrollmentId, false).addTo(client.tags()),
                client.status(),
                client.versions()));
    }

    @Test
    void memberWithNewIdReclaimsItsNameImmediately() {
        TestServer server = leader();
        gossip.alive(FakeGossip.client("web-1", ID));
        gossip.alive(FakeGossip.client("web-1", OTHER_ID));
        assertThat(node(server, "web-1"))
                .satisfies(node -> assertThat(node.id()).isEqualTo(OTHER_ID));
        assertThat(serfHealth(server, "web-1").status()).isEqualTo("passing");
    }

    @Test
    void addsNewServerAsNonVoterAndRegistersItsService() {
        TestServer server = leader();
        gossip.alive(FakeGossip.server("server-9", ID, 8309, Map.of("grpc_port", "8502")));
        Consensus log = server.node.consensus();
        assertThat(log.members()).contains(new Member(ID, "127.0.0.1:8309", false));
        ServiceInstance consul = Objects.requireNonNull(CatalogReads.service(log.snapshot(), "server-9", "consul"));
        assertThat(consul.service().port()).isEqualTo(8309);
        assertThat(consul.service().meta())
                .containsEntry("grpc_port", "8502")
                .containsEntry("raft_version", "3")
                .containsEntry("version", "1.21.4");
        gossip.left("server-9");
        assertThat(log.members()).hasSize(1);
        assertThat(node(server, "server-9")).isNull();
    }

    private static dev.praetor.gossip.Member startingServer(String name) {
        return FakeGossip.server(name, ID, 8309, Map.of("role", "praetor-reserved"));
    }

    private static List<String> peers(TestServer server) {
        return server.node.consensus().members().stream().map(Member::id).toList();
    }

    @Test
    void peerThatStopsBeforeItAdvertisesItsRoleIsStillAServer() {
        TestServer server = leader();
        gossip.alive(FakeGossip.server("server-9", ID, 8309, Map.of()));
        gossip.alive(startingServer("server-9"));

        gossip.failed("server-9");
        assertThat(serfHealth(server, "server-9").status()).isEqualTo("critical");

        gossip.alive(startingServer("server-9"));
        assertThat(serfHealth(server, "server-9").status()).isEqualTo("passing");
        assertThat(CatalogReads.service(server.node.consensus().snapshot(), "server-9", "consul"))
                .isNotNull();

        gossip.failed("server-9");
        gossip.left("server-9");
        assertThat(peers(server)).containsExactly(TestServer.ID);
        assertThat(node(server, "server-9")).isNull();
    }

    @Test
    void autopilotRemovesAPeerThatStoppedBeforeItAdvertisedItsRole() {
        TestServer server = leader();
        gossip.alive(FakeGossip.server("server-9", ID, 8309, Map.of()));
        gossip.alive(startingServer("server-9"));
        gossip.failed("server-9");

        server.advance(Duration.ofMinutes(2));

        assertThat(gossip.status("server-9")).isEqualTo(MemberStatus.LEFT);
        assertThat(peers(server)).containsExactly(TestServer.ID);
        assertThat(node(server, "server-9")).isNull();
    }

    @Test
    void formerPeerThatNeverAdvertisedItsRoleAgainIsDeregistered() {
        TestServer server = leader();
        gossip.alive(FakeGossip.server("server-9", ID, 8309, Map.of()));
        gossip.alive(startingServer("server-9"));
        gossip.failed("server-9");
        server.node.consensus().removeMember(ID);

        gossip.left("server-9");

        assertThat(node(server, "server-9")).isNull();
    }

    @Test
    void newServerIsNeitherAddedNorRegisteredBeforeItAdvertisesItsRole() {
        TestServer server = leader();
        gossip.alive(startingServer("server-9"));
        assertThat(peers(server)).containsExactly(TestServer.ID);
        gossip.failed("server-9");
        assertThat(node(server, "server-9")).isNull();
    }

    @Test
    void peerThatReturnedAsAClientIsRemovedWhenItLeaves() {
        TestServer server = leader();
        gossip.alive(FakeGossip.server("former", ID, 8309, Map.of()));
        gossip.alive(FakeGossip.client("former", ID));
        gossip.left("former");
        assertThat(peers(server)).containsExactly(TestServer.ID);
    }

    @Test
    void oldNameOfALivePeerDoesNotRemoveIt() {
        TestServer server = leader();
        gossip.alive(FakeGossip.client("old", ID));
        gossip.failed("old");
        gossip.alive(FakeGossip.server("new", ID, 8309, Map.of()));
        // Without the node, the catalog cannot tell who has the ID.
        server.call(
                CatalogMethods.DEREGISTER,
                new dev.praetor.model.request.DeregisterRequest("", "new", "", "", "", TestServer.NO_TOKEN));

        gossip.left("old");

        assertThat(peers(server)).contains(ID);
    }

    @Test
    void twoServersInBootstrapModeDoNotBecomeOneCluster() {
        TestServer server = leader();
        gossip.alive(FakeGossip.server("server-9", ID, 8309, Map.of("bootstrap", "1")));
        assertThat(server.node.consensus().members()).hasSize(1);
    }

    @Test
    void neverAddsServerRejectedByRule() { // ARCHITECTURE.md section 8
        cluster.rule = server -> server.name().equals("alien") ? "it is not a Praetor server" : "";
        TestServer server = leader();
        gossip.alive(FakeGossip.server("alien", ID, 8309, Map.of()));
        server.advance(Duration.ofMinutes(2));
        assertThat(server.node.consensus().members()).hasSize(1);
        assertThat(serfHealth(server, "alien").status()).isEqualTo("passing");
    }

    @Test
    void newServerReplacesPeerAtSameAddress() {
        TestServer server = leader();
        gossip.alive(FakeGossip.server("server-9", ID, 8309, Map.of()));
        gossip.failed("server-9");
        gossip.alive(FakeGossip.server("server-10", OTHER_ID, 8309, Map.of()));
        assertThat(server.node.consensus().members())
                .extracting(Member::id)
                .containsExactlyInAnyOrder(TestServer.ID, OTHER_ID);
    }

    @Test
    void ignoresServerFromAnotherDatacenter() {
        TestServer server = leader();
        gossip.alive(FakeGossip.server("server-9", ID, 8309, Map.of("dc", "dc2")));
        assertThat(server.node.consensus().members()).hasSize(1);
        assertThat(node(server, "server-9")).isNull();
    }

    @Test
    void newLeaderWaitsBeforeRemovingUnknownNodes() {
        TestServer server = leader();
        server.call(
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .node("web-1")
                        .id(ID)
                        .address("10.0.0.1")
                        .check(new HealthCheckBuilder().checkId("serfHealth").build())
                        .build());
        cluster.consensus.isolate(List.of(TestServer.ID));
        cluster.consensus.heal();
        assertThat(node(server, "web-1")).isNotNull();
        server.advance(Duration.ofMinutes(3));
        assertThat(node(server, "web-1")).isNull();
    }

    @Test
    void broadcastsNewLeaderEvent() { // row 9.3
        leader();
        assertThat(gossip.events()).containsExactly("consul:new-leader server-0");
    }

    @Test
    void newLeaderContinuesReconciliation() {
        try (TestCluster three = new TestCluster(3)) {
            TestServer first = three.start(0);
            TestServer second = three.start(1);
            three.start(2);
            three.timers.advance(TestCluster.ELECTION);
            three.gossip.alive(FakeGossip.client("web-1", ID));
            first.close();
            three.gossip.failed("server-0");
            three.gossip.left("web-1");
            three.timers.advance(TestCluster.ELECTION.multipliedBy(3));
            assertThat(node(second, "web-1")).isNull();
            assertThat(serfHealth(second, "server-0").status()).isEqualTo("critical");
            assertThat(second.node.consensus().leadership().leading()).isTrue();
        }
    }

    @Test
    void sessionWithoutChecksOutlivesItsServer() {
        try (TestCluster three = new TestCluster(3)) {
            TestServer server = three.start(0);
            three.start(1);
            TestServer lost = three.start(2);
            server.advance(TestCluster.ELECTION.plusSeconds(30));
            String id = server.call(
                    SessionMethods.APPLY,
                    new SessionRequest(
                            "", "create", new SessionBuilder().node("server-2").build(), TestServer.NO_TOKEN));

            lost.close();
            three.gossip.failed("server-2");
            server.advance(Duration.ofMinutes(3));
            assertThat(server.node.consensus().members()).hasSize(2);
            assertThat(ServerMark.LOST.isSet(server.node.consensus().snapshot(), "server-2"))
                    .isTrue();
            assertThat(GetSession.find(server.node.consensus().snapshot(), id)).isNotNull();
            assertThat(serfHealth(server, "server-2").status()).isEqualTo("critical");

            server.call(
                    SessionMethods.APPLY,
                    new SessionRequest(
                            "", "destroy", new SessionBuilder().id(id).build(), TestServer.NO_TOKEN));
            server.advance(Duration.ofMinutes(2));
            assertThat(node(server, "server-2")).isNull();
        }
    }
}
