package dev.praetor.server.endpoint.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchDeleteRequest;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.CaRotationCommand;
import dev.praetor.model.join.CaRotationOptions;
import dev.praetor.model.join.ClusterSeed;
import dev.praetor.model.join.DnsPolicy;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.server.ServerRelease;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.server.join.NodeCertificates;
import dev.praetor.server.join.RotationPlanner;
import dev.praetor.server.module.ServerModule;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclStateModule;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.command.Command;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.join.RotationTables;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EnrollmentTasksTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final TestCluster cluster = new TestCluster(3);
    private final EnrolledNode node =
            new EnrolledNode(TestServer.NODE, UUID.randomUUID().toString(), true, 9501, 0);
    private final AtomicReference<Duration> firstTtl = new AtomicReference<>(HOUR);
    private TestServer first;
    private TestServer third;

    @BeforeEach
    void init() {
        Instant now = Instant.ofEpochMilli(cluster.clock.wallMillis());
        ClusterSeed seed = new ClusterSeed(NodeCertificates.newAuthority("dc1", "consul", HOUR, now), node, "");
        first = start(0, List.of(new LocalEnrollment(seed, true, _ -> Objects.requireNonNull(firstTtl.get()))));
        start(1, List.of(new LocalEnrollment(null, false, _ -> HOUR.multipliedBy(2))));
        third = start(2, List.of());
        settle();
    }

    private TestServer start(int number, List<ServerModule> modules) {
        cluster.release = new ServerRelease(ClusterVersion.NEWEST, modules);
        return cluster.start(number);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void settle() {
        third.advance(TestCluster.ELECTION.multipliedBy(2).plusSeconds(5));
    }

    private StateSnapshot state() {
        return third.node.consensus().snapshot();
    }

    private Duration certTtl() {
        return Objects.requireNonNull(JoinTables.authority(state())).certTtl();
    }

    private @Nullable ACLPolicy dnsPolicy() {
        return state().table(AclTables.POLICIES)
                .rows(AclTables.POLICIES_BY_NAME)
                .get(AclTables.key(DnsPolicy.NAME));
    }

    @Test
    void firstLeaderImportsTheSeedLinksTheDnsPolicyAndThenWritesNothing() {
        assertThat(certTtl()).isEqualTo(HOUR);
        assertThat(Objects.requireNonNull(JoinTables.aclToken(state(), node)).policies())
                .extracting(ACLLink::name)
                .containsExactly(DnsPolicy.NAME);

        long index = state().index();
        settle();
        assertThat(state().index()).isEqualTo(index);
    }

    @Test
    void deletedDnsPolicyIsNotCreatedAgain() {
        ACLPolicyBatchDeleteRequest delete = new ACLPolicyBatchDeleteRequest(
                List.of(Objects.requireNonNull(dnsPolicy()).id()));
        first.node.consensus().apply(new Command(AclStateModule.ACL_POLICY_DELETE, delete), Consensus.ANY_TERM);

        settle();

        assertThat(dnsPolicy()).isNull();
    }

    @Test
    void rotationAdvancesOnlyOnceEveryNodeHasConfirmed() {
        CaRotation plan = RotationPlanner.plan(
                state(), CaRotationOptions.DEFAULT, Instant.ofEpochMilli(cluster.clock.wallMillis()));
        rotate(CaRotationCommand.start("", plan));
        for (int phase = 0; phase < 3; phase++) {
            assertThat(RotationTables.pending(state()))
                    .extracting(EnrolledNode::name)
                    .containsExactly(node.name());
            rotate(CaRotationCommand.confirm(RotationTables.step(state()), node));
        }

        assertThat(RotationTables.inProgress(state())).isFalse();
    }

    private void rotate(CaRotationCommand command) {
        first.node.consensus().apply(new Command(JoinStateModule.CA_ROTATION, command), Consensus.ANY_TERM);
        settle();
    }

    @Test
    void onlyTheCurrentLeaderWrites() {
        firstTtl.set(HOUR.multipliedBy(3));
        settle();
        assertThat(certTtl()).isEqualTo(HOUR.multipliedBy(3));

        cluster.consensus.isolate(List.of(TestCluster.id(0)));
        firstTtl.set(HOUR.multipliedBy(4));
        settle();
        cluster.consensus.heal();
        settle();

        assertThat(certTtl()).isEqualTo(HOUR.multipliedBy(2));
    }
}
