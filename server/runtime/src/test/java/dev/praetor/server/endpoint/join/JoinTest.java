package dev.praetor.server.endpoint.join;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.cluster.EnrollmentTag;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.acl.ACLNodeIdentity;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.CaRotationCommand;
import dev.praetor.model.join.CaRotationOptions;
import dev.praetor.model.join.CaRotationRequest;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.ClusterCaStatus;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.EnrollmentCommand;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.model.join.JoinRequest;
import dev.praetor.model.join.JoinResponse;
import dev.praetor.model.join.JoinToken;
import dev.praetor.model.join.JoinTokenInfo;
import dev.praetor.model.join.JoinTokenRequest;
import dev.praetor.model.join.NodeProof;
import dev.praetor.model.join.PendingNode;
import dev.praetor.model.removal.RemoveRequest;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ClusterCaMethods;
import dev.praetor.protocol.JoinMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.server.auth.NodeTokens;
import dev.praetor.server.auth.StateTokenResolver;
import dev.praetor.server.join.ClusterCaReport;
import dev.praetor.server.join.MissingServers;
import dev.praetor.server.join.NodeCertificates;
import dev.praetor.server.join.NodeClaim;
import dev.praetor.server.join.Revocations;
import dev.praetor.server.members.ServerTags;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.join.RotationTables;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.snapshot.RestoreSteps;
import dev.praetor.state.snapshot.StateStreamWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinTest {

    private static final Duration CERT_TTL = Duration.ofHours(10);

    private final TestCluster cluster = new TestCluster(3);
    private final TestServer server = cluster.start(0);
    private final TestServer second = cluster.start(1);
    private final TestServer third = cluster.start(2);
    private final ClusterAuthority authority = NodeCertificates.newAuthority("dc1", "consul", CERT_TTL, now());
    private final SigningKey key = SigningKey.generate(KeySpec.DEFAULT);

    @BeforeEach
    void init() {
        server.advance(Duration.ofSeconds(5));
        EnrolledNode first = new EnrolledNode(TestServer.NODE, UUID.randomUUID().toString(), true, 9501, 0);
        EnrollmentCommand init = EnrollmentCommand.init(authority, first, NodeTokens.create(first, "dc1", now()));
        server.node.consensus().apply(new Command(JoinStateModule.ENROLLMENT, init), Consensus.ANY_TERM);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Instant now() {
        return Instant.ofEpochMilli(cluster.clock.wallMillis());
    }

    private StateSnapshot state() {
        return server.node.consensus().snapshot();
    }

    private static JoinTokenRequest tokenRequest(String id, boolean forServer, Duration ttl, int uses) {
        return new JoinTokenRequest("", id, forServer, ttl, uses, TestServer.NO_TOKEN);
    }

    private JoinToken token(boolean forServer, int uses) {
        return JoinToken.parse(
                second.call(JoinMethods.TOKEN_CREATE, tokenRequest("", forServer, Duration.ofMinutes(1), uses))
                        .token());
    }

    private List<JoinTokenInfo> tokens() {
        return server.call(JoinMethods.TOKEN_LIST, tokenRequest("", false, Duration.ZERO, 0))
                .tokens();
    }

    /** Requests more than a client may have: a server's name, address and identity. */
    private String csr() {
        return SigningRequest.forLeaf(
                key,
                new SubjectNames(
                        List.of("praetor://node/server-0/"
                                + JoinTables.node(state(), TestServer.NODE).id()),
                        List.of("server.dc1.consul"),
                        List.of(GoAddress.of("10.0.0.4"), GoAddress.of("10.0.0.2"))));
    }

    private JoinRequest request(JoinToken token, String node) {
        return new JoinRequest(token.secret(), node, csr(), 8501);
    }

    private JoinResponse join(String node) {
        return second.call(JoinMethods.ENROLL, request(token(false, 1), node));
    }

    private NodeProof proof(Method<NodeProof, ?> method, JoinResponse joined) {
        return NodeProof.sign(method.name(), joined.certificate(), key, csr(), now());
    }

    @Test
    void tokenNamesTheServersAndTheCaAndIsStoredAsAHash() {
        JoinToken token = token(true, 2);
        assertThat(token.addresses()).containsExactly("127.0.0.1:9501");
        assertThat(token.caHash())
                .isEqualTo(Certificate.parse(authority.certificate()).sha256());
        assertThat(JoinTables.tokens(state()).toString())
                .contains(JoinToken.hash(token.secret()))
                .doesNotContain(token.secret());
        assertThat(tokens())
                .containsExactly(new JoinTokenInfo(JoinToken.id(token.secret()), "", true, 2, now().plusSeconds(60)));
    }

    @Test
    void tokenDecidesTheRoleWhateverTheRequestSays() {
        Member other = FakeGossip.client("other", UUID.randomUUID().toString());
        cluster.gossip.alive(ServerTags.member(
                "other",
                new InetSocketAddress(GoAddress.of("10.0.0.2"), 8301),
                Map.of("role", "consul", "dc", other.tag("dc"))));
        JoinResponse client = join("server.dc1.consul");
        String renewed = third.call(JoinMethods.RENEW, proof(JoinMethods.RENEW, client));

        assertThat(client.server()).isFalse();
        for (String certificate : List.of(client.certificate(), renewed)) {
            SubjectNames names = Certificate.parse(certificate).names();
            assertThat(names.dnsNames()).containsExactly("client.dc1.consul", "localhost");
            assertThat(names.addresses()).map(GoAddress::text).containsExactly("10.0.0.4", "127.0.0.1", "::1");
            assertThat(names.uris()).hasSize(2).first().asString().startsWith("praetor://node/server.dc1.consul/");
            assertThat(Certificate.parse(certificate).isAuthority()).isFalse();
        }
        JoinResponse joinedServer = server.call(JoinMethods.ENROLL, request(token(true, 1), "s4"));
        assertThat(Certificate.parse(joinedServer.certificate()).names().dnsNames())
                .contains("server.dc1.consul");
    }

    @Test
    void joinCreatesANodeIdentityToken() {
        JoinResponse joined = join("Web-1.example.com");
        ACLToken token = JoinTables.aclToken(state(), JoinTables.node(state(), "web-1.example.com"));
        assertThat(token.secretId()).isEqualTo(joined.agentToken());
        assertThat(token.nodeIdentities()).containsExactly(new ACLNodeIdentity("Web-1.example.com", "dc1"));
        assertThat(token.policies()).isNullOrEmpty();
    }

    @Test
    void rejectsWrongUsedUpDeletedAndExpiredTokensAlike() {
        JoinToken usedUp = token(false, 2);
        server.call(JoinMethods.ENROLL, request(usedUp, "a"));
        server.call(JoinMethods.ENROLL, request(usedUp, "b"));
        assertThat(server.rejection(JoinMethods.ENROLL, request(usedUp, "c"))).isEqualTo(JoinErrors.BAD_TOKEN);

        JoinToken deleted = token(false, 1);
        JoinTokenRequest deletion = tokenRequest(JoinToken.id(deleted.secret()), false, Duration.ZERO, 0);
        assertThat(server.call(JoinMethods.TOKEN_DELETE, deletion)).isTrue();
        assertThat(server.call(JoinMethods.TOKEN_DELETE, deletion)).isFalse();
        assertThat(server.rejection(JoinMethods.ENROLL, request(deleted, "c"))).isEqualTo(JoinErrors.BAD_TOKEN);

        JoinToken expired = token(false, 1);
        server.advance(Duration.ofMinutes(1));
        assertThat(server.rejection(JoinMethods.ENROLL, request(expired, "c"))).isEqualTo(JoinErrors.BAD_TOKEN);
        assertThat(tokens()).isEmpty();

        assertThat(server.rejection(JoinMethods.ENROLL, new JoinRequest("wrong", TestServer.NODE, "not a CSR", 0)))
                .isEqualTo(JoinErrors.BAD_TOKEN);
        assertThat(JoinTables.node(state(), "c")).isNull();
    }

    @Test
    void concurrentJoinsCannotShareTheLastUse() {
        JoinToken token = token(false, 1);
        cluster.delay(0);
        TestServer.Call<JoinResponse> first = server.start(JoinMethods.ENROLL, request(token, "a"));
        TestServer.Call<JoinResponse> later = server.start(JoinMethods.ENROLL, request(token, "b"));
        assertThat(later.isDone()).isFalse();
        cluster.resume(0);
        assertThat(first.failed()).isFalse();
        assertThat(later.error()).isEqualTo(JoinErrors.BAD_TOKEN);
    }

    @Test
    void rejectedRequestsDoNotUseUpTheToken() {
        server.call(JoinMethods.ENROLL, request(token(true, 1), "stopped-server"));
        JoinToken token = token(false, 1);
        assertThat(server.rejection(JoinMethods.ENROLL, request(token, "SERVER-0")))
                .startsWith(JoinErrors.CONFLICT)
                .contains("live member");
        assertThat(server.rejection(JoinMethods.ENROLL, request(token, "stopped-server")))
                .contains("belongs to a server");
        assertThat(server.rejection(JoinMethods.ENROLL, request(token, "a\" {}")))
                .startsWith(JoinErrors.INVALID);
        assertThat(server.rejection(JoinMethods.ENROLL, new JoinRequest(token.secret(), "a", "junk", 0)))
                .startsWith(JoinErrors.INVALID);
        assertThat(server.rejection(JoinMethods.ENROLL, new JoinRequest(token.secret(), "a", "x".repeat(9000), 0)))
                .contains("8192");
        assertThat(tokens()).singleElement().extracting(JoinTokenInfo::uses).isEqualTo(1);
    }

    @Test
    void aClockJumpDeletesNoToken() {
        JoinToken token = token(false, 1);
        cluster.clock.stepWall(Duration.ofHours(8));
        join("during");
        cluster.clock.stepWall(Duration.ofHours(-8));
        server.call(JoinMethods.ENROLL, request(token, "after"));
        assertThat(JoinTables.node(state(), "after")).isNotNull();
    }

    @Test
    void limitsTokensAndDeletesExpiredOnes() {
        JoinTokenRequest request = tokenRequest("", false, Duration.ofMinutes(1), 1);
        for (int count = 0; count < 1_000; count++) {
            server.call(JoinMethods.TOKEN_CREATE, request);
        }
        assertThat(server.rejection(JoinMethods.TOKEN_CREATE, request)).contains("limit of 1000");
        server.advance(Duration.ofMinutes(1));
        server.call(JoinMethods.TOKEN_CREATE, request);
        assertThat(JoinTables.tokens(state())).hasSize(1);
        assertThat(server.rejection(JoinMethods.TOKEN_CREATE, tokenRequest("", false, Duration.ZERO, 1)))
                .contains("TTL is 0s");
        assertThat(server.rejection(JoinMethods.TOKEN_CREATE, tokenRequest("", false, CERT_TTL, 0)))
                .contains("Uses is 0");
    }

    @Test
    void renewsWithoutAQuorum() {
        JoinResponse joined = join("web1");
        NodeProof proof = proof(JoinMethods.RENEW, joined);
        server.close();
        second.close();
        third.advance(Duration.ofMinutes(1));
        Certificate renewed = Certificate.parse(third.call(JoinMethods.RENEW, proof));
        assertThat(third.node.consensus().leadership().leading()).isFalse();
        assertThat(renewed.notAfter()).isEqualTo(now().plus(CERT_TTL).truncatedTo(ChronoUnit.SECONDS));
        assertThat(renewed.isIssuedBy(Certificate.parse(authority.certificate())))
                .isTrue();
    }

    @Test
    void renewalNeedsAFreshProofByTheKeyOfAValidCertificate() {
        JoinResponse joined = join("web1");
        String method = JoinMethods.RENEW.name();
        NodeProof valid = proof(JoinMethods.RENEW, joined);
        SigningKey otherKey = SigningKey.generate(KeySpec.DEFAULT);
        String otherCsr = SigningRequest.forLeaf(otherKey, SubjectNames.ofUri("a:b"));
        EnrolledNode node = JoinTables.node(state(), "web1");
        String foreign = NodeCertificates.issue(
                NodeCertificates.newAuthority("dc1", "consul", CERT_TTL, now()),
                node,
                key.publicKey(),
                List.of(),
                now());
        String expired = NodeCertificates.issue(
                authority,
                node,
                key.publicKey(),
                List.of(),
                now().minus(CERT_TTL).minusSeconds(2));

        Map.of(
                        NodeProof.sign(method, joined.certificate(), otherKey, otherCsr, now()),
                        "not signed",
                        new NodeProof(valid.certificate(), otherCsr, valid.unixSeconds(), valid.signature()),
                        "not signed",
                        new NodeProof(valid.certificate(), valid.csr(), valid.unixSeconds(), Bytes.of("junk")),
                        "not signed",
                        proof(JoinMethods.AGENT_TOKEN, joined),
                        "not signed",
                        NodeProof.sign(method, foreign, key, csr(), now()),
                        "not issued",
                        NodeProof.sign(method, expired, key, csr(), now()),
                        "expired",
                        NodeProof.sign(method, joined.certificate(), key, csr(), now().minusSeconds(301)),
                        "clocks")
                .forEach((proof, reason) -> assertThat(server.rejection(JoinMethods.RENEW, proof))
                        .startsWith("Permission denied")
                        .contains(reason));
    }

    @Test
    void removedOrReplacedNodeLosesItsCredentials() {
        JoinResponse replaced = join("web1");
        EnrolledNode previous = JoinTables.node(state(), "web1");
        JoinResponse removed = join("web1");
        EnrolledNode current = JoinTables.node(state(), "web1");
        assertThat(third.rejection(JoinMethods.RENEW, proof(JoinMethods.RENEW, replaced)))
                .isEqualTo(JoinErrors.notEnrolled("web1"));

        assertThat(server.call(CatalogMethods.REMOVE, new RemoveRequest("", "web1", "", false, TestServer.NO_TOKEN))
                        .removed())
                .isTrue();

        for (Method<NodeProof, String> method : List.of(JoinMethods.RENEW, JoinMethods.AGENT_TOKEN)) {
            assertThat(third.rejection(method, proof(method, removed))).endsWith(JoinErrors.notEnrolled("web1"));
        }
        assertThat(third.rejection(RecoveryMethods.GOSSIP_ACCESS, proof(RecoveryMethods.GOSSIP_ACCESS, removed)))
                .endsWith(JoinErrors.notEnrolled("web1"));
        assertThat(JoinTables.aclToken(state(), previous)).isNull();
        assertThat(JoinTables.aclToken(state(), current)).isNull();
    }

    private static NodeClaim claim(JoinResponse joined) {
        return NodeClaim.of(Certificate.parse(joined.certificate()).names().uris());
    }

    @Test
    void revokesRemovedAndReplacedNodesButNoNodeThatAnOldStateDoesNotKnowYet() throws IOException {
        StateSnapshot beforeJoins = state();
        NodeClaim replaced = claim(join("web1"));
        NodeClaim removed = claim(join("web2"));
        StateSnapshot beforeRemovals = state();
        byte[] snapshot = save();
        NodeClaim successor = claim(join("web1"));
        server.call(CatalogMethods.REMOVE, new RemoveRequest("", "web2", "", false, TestServer.NO_TOKEN));
        StateSnapshot afterRemovals = state();
        restore(snapshot);

        List<NodeClaim> all = List.of(replaced, removed, successor);
        Leadership leaderless = new Leadership(1, "", false);
        for (StateSnapshot lagging : List.of(new StateMachine().snapshot(), beforeJoins, beforeRemovals)) {
            assertThat(all).noneMatch(new Revocations("s2", leaderless, lagging)::isRevoked);
        }
        for (StateSnapshot current : List.of(afterRemovals, state())) {
            assertThat(all)
                    .filteredOn(new Revocations("s2", leaderless, current)::isRevoked)
                    .containsExactly(replaced, removed);
        }
    }

    @Test
    void otherWritesDoNotRevokeANodeThatAnOldCopyNeverEnrolled() {
        NodeClaim unknown =
                NodeClaim.of(List.of("praetor://node/s4/id", "praetor://enrolled-at/" + (state().index() + 1)));
        token(true, 1);
        token(true, 1);

        assertThat(new Revocations(TestServer.NODE, server.node.consensus().leadership(), state()).isRevoked(unknown))
                .isFalse();
    }

    @Test
    void certificateWithoutAnIndexIsRevokedOnlyWhereThatCannotCutOffTheLeader() {
        NodeClaim unknown = NodeClaim.of(List.of("praetor://node/web1/id"));
        NodeClaim leader = NodeClaim.of(List.of("praetor://node/" + TestServer.NODE + "/newer-id"));
        Leadership following = second.node.consensus().leadership();

        assertThat(new Revocations(TestServer.NODE, server.node.consensus().leadership(), state()).isRevoked(unknown))
                .isTrue();
        assertThat(List.of(unknown, leader))
                .filteredOn(new Revocations("s2", following, state())::isRevoked)
                .containsExactly(unknown);
        assertThat(new Revocations("s2", new Leadership(1, "", false), state()).isRevoked(unknown))
                .isFalse();
        assertThat(new Revocations(TestServer.NODE, following, state()).isRevoked(unknown))
                .as("on a new leader that has not applied its log")
                .isFalse();
    }

    @Test
    void voterThatTheQuorumDependsOnIsNotReplaced() {
        JoinToken token = token(true, 1);
        cluster.gossip.removeSilently("server-" + TestCluster.id(1));
        cluster.gossip.removeSilently("server-" + TestCluster.id(2));

        assertThat(server.rejection(JoinMethods.ENROLL, request(token, "server-" + TestCluster.id(2))))
                .contains("the quorum depends on server")
                .endsWith("praetor operator raft remove-peer -id=" + TestCluster.id(2));
    }

    @Test
    void absentServerIsReportedUntilPruningRevokesIt() {
        NodeClaim claim = claim(server.call(JoinMethods.ENROLL, request(token(true, 1), "s4")));
        join("stopped-client");
        RemoveRequest prune = new RemoveRequest("", "S4", "", false, TestServer.NO_TOKEN);
        cluster.gossip.alive(FakeGossip.client("s4", UUID.randomUUID().toString()));
        assertThat(server.rejection(JoinMethods.REMOVE, prune))
                .startsWith(JoinErrors.CONFLICT)
                .contains("live member");
        assertThat(departedServers()).isEmpty();

        cluster.gossip.left("s4");
        assertThat(departedServers()).contains("These servers are no longer in the cluster: s4");
        assertThat(departedServers("s4")).isEmpty();
        assertThat(second.call(JoinMethods.REMOVE, prune)).isTrue();

        assertThat(new Revocations("s2", new Leadership(1, "", false), state()).isRevoked(claim))
                .isTrue();
        assertThat(departedServers()).isEmpty();
        assertThat(second.call(JoinMethods.REMOVE, prune)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void serverIsNotRevokedWhileItRunsUnderAnotherName(boolean oldNameListed) {
        NodeClaim claim = claim(server.call(JoinMethods.ENROLL, request(token(true, 1), "s4")));
        String id = UUID.randomUUID().toString();
        if (oldNameListed) {
            cluster.gossip.alive(FakeGossip.client("s4", id));
            cluster.gossip.left("s4");
        }
        startRenamed(id, new EnrollmentTag(claim.id(), true));
        RemoveRequest prune = new RemoveRequest("", "s4", "", false, TestServer.NO_TOKEN);
        String objection = "the live member \"s4-prod\" appears to use the certificate of \"s4\"";

        assertThat(server.rejection(JoinMethods.REMOVE, prune)).contains(objection);
        assertThat(server.rejection(JoinMethods.ENROLL, request(token(true, 1), "s4")))
                .contains(objection);
        assertThat(departedServers()).isEmpty();

        cluster.gossip.left("s4-prod");
        assertThat(server.call(JoinMethods.REMOVE, prune)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"'', true", "'', false", "another, false"})
    void renamedOrManualServerProtectsNoOtherNode(String enrollment, boolean listed) {
        server.call(JoinMethods.ENROLL, request(token(true, 1), "s5"));
        if (listed) {
            cluster.gossip.alive(FakeGossip.client("s5", UUID.randomUUID().toString()));
            cluster.gossip.left("s5");
        }
        startRenamed(UUID.randomUUID().toString(), new EnrollmentTag(enrollment, true));

        assertThat(server.call(JoinMethods.REMOVE, new RemoveRequest("", "s5", "", false, TestServer.NO_TOKEN)))
                .isTrue();
    }

    private void startRenamed(String id, EnrollmentTag enrollment) {
        Member member = FakeGossip.server("s4-prod", id, 9304, enrollment.addTo(Map.of()));
        cluster.gossip.alive(ServerTags.member(member.name(), member.address(), PraetorTag.addTo(member.tags())));
    }

    private Optional<String> departedServers(String... raftPeers) {
        return MissingServers.of(
                        state(), cluster.gossip.pools(TestServer.NODE).lan().members(), List.of(raftPeers))
                .findings()
                .stream()
                .findFirst()
                .map(Observation::message);
    }

    private ClusterCaStatus rotate() {
        return second.call(
                ClusterCaMethods.ROTATE, new CaRotationRequest("", CaRotationOptions.DEFAULT, TestServer.NO_TOKEN));
    }

    private NodeProof confirmation(String certificate) {
        return NodeProof.sign(ClusterCaMethods.CONFIRM.name(), certificate, key, RotationTables.step(state()), now());
    }

    /** Confirms the phase for the first server and the given certificates, tries to advance, and returns the phase. */
    private String advance(String... certificates) {
        String own = NodeCertificates.issue(
                JoinTables.authority(state()),
                JoinTables.node(state(), TestServer.NODE),
                key.publicKey(),
                List.of(),
                now());
        Stream.concat(Stream.of(own), Stream.of(certificates))
                .forEach(certificate -> third.call(ClusterCaMethods.CONFIRM, confirmation(certificate)));
        server.node
                .consensus()
                .apply(
                        new Command(
                                JoinStateModule.CA_ROTATION, CaRotationCommand.advance(RotationTables.step(state()))),
                        Consensus.ANY_TERM);
        return RotationTables.rotation(state()).phase();
    }

    @Test
    void rotationWaitsForEveryNodeSurvivesARestoreAndEndsTrustInTheOldCa() throws IOException {
        byte[] snapshot = save();
        JoinToken unused = token(false, 1);
        ClusterCaStatus started = rotate();
        JoinResponse late = join("late");

        assertThat(advance()).isEqualTo(CaRotation.TRUST);
        assertThat(rotate())
                .isEqualTo(new ClusterCaStatus(
                        CaRotation.TRUST, started.certificates(), List.of(new PendingNode("late", false))));
        assertThat(findings(now()))
                .extracting(Observation::message)
                .containsExactly(
                        "The cluster CA rotation is unfinished: phase trust is waiting for late (not running)");
        NodeProof outdated = confirmation(late.certificate());
        assertThat(advance(late.certificate())).isEqualTo(CaRotation.REISSUE);

        restore(snapshot);
        assertThat(server.rejection(JoinMethods.ENROLL, request(unused, "c"))).isEqualTo(JoinErrors.BAD_TOKEN);
        assertThat(server.rejection(ClusterCaMethods.CONFIRM, outdated)).isEqualTo(JoinErrors.OTHER_PHASE);
        assertThat(server.rejection(ClusterCaMethods.CONFIRM, confirmation(late.certificate())))
                .endsWith("still from the old CA");
        String renewed = third.call(JoinMethods.RENEW, proof(JoinMethods.RENEW, late));
        assertThat(advance(renewed)).isEqualTo(CaRotation.RETIRE);
        assertThat(advance(renewed)).isEqualTo(CaRotation.DONE);

        assertThat(third.rejection(JoinMethods.RENEW, proof(JoinMethods.RENEW, late)))
                .endsWith("not issued by this cluster's CA");
        assertThat(token(false, 1).caHash())
                .isEqualTo(Certificate.parse(started.certificates().getFirst()).sha256());
        assertThat(findings(now())).isEmpty();
    }

    private List<Observation> findings(Instant at) {
        return ClusterCaReport.findings(state(), List.of(), at);
    }

    @Test
    void doctorReportsAnExpiringCa() {
        Instant expiry = Certificate.parse(authority.certificate()).notAfter();

        assertThat(findings(expiry.minus(Duration.ofDays(91)))).isEmpty();
        assertThat(findings(expiry.minus(Duration.ofDays(89))))
                .extracting(Observation::level)
                .containsExactly("warn");
        assertThat(findings(expiry.minus(Duration.ofDays(6))))
                .extracting(Observation::level)
                .containsExactly("fail");
    }

    private byte[] save() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StateStreamWriter.write(state(), out);
        return out.toByteArray();
    }

    @Test
    void snapshotsContainNeitherTheCaNorJoinTokens() throws IOException {
        JoinToken token = token(false, 1);
        assertThat(new String(save(), UTF_8))
                .contains("Agent token for node")
                .doesNotContain("PRIVATE KEY", "CERTIFICATE", JoinToken.hash(token.secret()));
    }

    @Test
    void restoreKeepsTheCaAndNodesThenReplaceTheirTokens() throws IOException {
        byte[] snapshot = save();
        JoinResponse joined = join("web1");
        JoinToken unused = token(false, 1);
        assertThat(second.call(JoinMethods.AGENT_TOKEN, proof(JoinMethods.AGENT_TOKEN, joined)))
                .isEqualTo(joined.agentToken());

        restore(snapshot);

        EnrolledNode node = JoinTables.node(state(), "web1");
        assertThat(JoinTables.aclToken(state(), node)).isNull();
        String replacement = second.call(JoinMethods.AGENT_TOKEN, proof(JoinMethods.AGENT_TOKEN, joined));
        assertThat(replacement)
                .isEqualTo(JoinTables.aclToken(state(), node).secretId())
                .isNotEqualTo(joined.agentToken());
        assertThat(Certificate.parse(third.call(JoinMethods.RENEW, proof(JoinMethods.RENEW, joined)))
                        .isIssuedBy(Certificate.parse(authority.certificate())))
                .isTrue();
        assertThat(server.start(JoinMethods.ENROLL, request(unused, "web2")).failed())
                .isFalse();
    }

    @Test
    void restoreDoesNotBringBackTheTokensOfRemovedOrReplacedNodes() throws IOException {
        JoinResponse removed = join("removed");
        JoinResponse replaced = join("replaced");
        JoinResponse kept = join("kept");
        ACLToken clone =
                NodeTokens.create(new EnrolledNode("removed", UUID.randomUUID().toString(), false, 0, 0), "dc1", now());
        ACLToken edited = ACLTokenBuilder.from(JoinTables.aclToken(state(), JoinTables.node(state(), "removed")))
                .description("edited")
                .build();
        ACLTokenBatchSetRequest write = new ACLTokenBatchSetRequest(List.of(clone, edited), false, false, false, false);
        server.node.consensus().apply(new Command(MessageType.ACL_TOKEN_SET, write), Consensus.ANY_TERM);
        byte[] snapshot = save();
        server.call(CatalogMethods.REMOVE, new RemoveRequest("", "removed", "", false, TestServer.NO_TOKEN));
        join("replaced");

        restore(snapshot);

        assertThat(List.of(removed.agentToken(), replaced.agentToken(), kept.agentToken(), clone.secretId()))
                .filteredOn(secret -> StateTokenResolver.has(state(), secret))
                .containsExactly(kept.agentToken(), clone.secretId());
    }

    private void restore(byte[] snapshot) throws IOException {
        RestoreSteps steps = new RestoreSteps("restore", new ByteArrayInputStream(snapshot));
        for (RestoreRequest step = steps.next(); step != null; step = steps.next()) {
            server.node.consensus().apply(new Command(MessageType.RESTORE, step), Consensus.ANY_TERM);
        }
    }

    @Test
    void nodeWithoutGossipNeverGetsTheKeyUntilItJoinsAgain() {
        JoinResponse joined =
                second.call(JoinMethods.ENROLL, new JoinRequest(token(false, 1).secret(), "web1", csr(), 8501, true));
        EnrolledNode node = JoinTables.node(state(), "web1");
        assertThat(EnrolledNode.isIdOf("web1", node.id())).isTrue();
        assertThat(joined.gossipKey()).isEmpty();
        assertThat(joined.retryJoin()).containsExactly("127.0.0.1:8300", "127.0.0.1:8301", "127.0.0.1:8302");
        assertThat(third.call(JoinMethods.RENEW, proof(JoinMethods.RENEW, joined)))
                .contains("CERTIFICATE");
        assertThat(third.rejection(RecoveryMethods.GOSSIP_ACCESS, proof(RecoveryMethods.GOSSIP_ACCESS, joined)))
                .contains("joined without gossip");

        JoinResponse again = join("web1");
        assertThat(third.call(RecoveryMethods.GOSSIP_ACCESS, proof(RecoveryMethods.GOSSIP_ACCESS, again))
                        .quorum())
                .isTrue();
    }

    @Test
    void serverCannotJoinWithoutGossip() {
        JoinToken token = token(true, 1);
        assertThat(server.rejection(JoinMethods.ENROLL, new JoinRequest(token.secret(), "s4", csr(), 8501, true)))
                .contains("servers must gossip");
        assertThat(server.call(JoinMethods.ENROLL, request(token, "s4")).server())
                .isTrue();
    }
}
