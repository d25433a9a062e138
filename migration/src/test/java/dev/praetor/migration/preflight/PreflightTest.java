package dev.praetor.migration.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Version;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.operator.RaftServer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PreflightTest {
    private static final String CONSUL = "1.21.4:59b8b905";
    private static final LanAgent LEADER = server("c1", MemberStatus.ALIVE);
    private static final LanAgent STANDBY =
            agent("p1", "consul", Version.RELEASE + ":" + Version.REVISION, MemberStatus.ALIVE);

    private static LanAgent agent(String name, String role, String build, MemberStatus status) {
        return new LanAgent(name, Map.of("id", name, "role", role, "build", build), status);
    }

    private static LanAgent server(String name, MemberStatus status) {
        return agent(name, "consul", CONSUL, status);
    }

    private static LanAgent withTag(LanAgent agent, String key, String value) {
        Map<String, String> tags = new HashMap<>(agent.tags());
        tags.put(key, value);
        return new LanAgent(agent.name(), tags, agent.status());
    }

    private static RaftServer peer(String name, boolean voter) {
        return new RaftServer(name, name, name + ":8300", name.equals("c1"), "3", voter, 0);
    }

    private static void assertFails(Finding finding, String reason) {
        assertThat(Preflight.refusal(List.of(finding))).get().asString().contains(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "consul, 1.21.4+ent:abc, Enterprise",
        "consul, 1.21.40:abc, (1.21.40)",
        "consul, 1.21.4rc1:abc, (1.21.4rc1)",
        "node, 1.20.6:abc, (1.20.6)",
        "node, '', (unknown)"
    })
    void rejectsAnUntestedReleaseUntilItLeaves(String role, String build, String reason) {
        assertFails(Preflight.version(List.of(LEADER, agent("n", role, build, MemberStatus.ALIVE)), List.of()), reason);
        assertThat(Preflight.version(List.of(LEADER, agent("n", role, build, MemberStatus.LEFT)), List.of())
                        .level())
                .isEqualTo("ok");
    }

    @Test
    void rejectsAnUntestedReleaseInAFederatedDatacenter() {
        LanAgent remote = agent("s1.dc2", "consul", "1.15.4:abc", MemberStatus.ALIVE);

        assertFails(Preflight.version(List.of(LEADER), List.of(LEADER, remote)), "s1.dc2 (1.15.4)");
    }

    @Test
    void rejectsIpv6() {
        RaftServer leader = new RaftServer("c1", "c1", "[::1]:8300", true, "3", true, 0);

        assertFails(Preflight.servers(List.of(LEADER), List.of(leader)), "IPv6");
    }

    @Test
    void requiresStandbysWithConsulsAclSetting() {
        LanAgent consul = withTag(LEADER, "acls", "1");
        LanAgent standby = withTag(STANDBY, "acls", "1");

        assertFails(Preflight.standbys(List.of(consul, STANDBY)), "is true on Consul's servers, but not on p1");
        assertFails(Preflight.standbys(List.of(LEADER, standby)), "is false on Consul's servers");
        assertThat(Preflight.standbys(List.of(consul, standby)).level()).isEqualTo("ok");
    }

    @Test
    void requiresOneCompleteClusterOfStandbys() {
        LanAgent first = withTag(STANDBY, RaftClusters.TAG, "a");
        LanAgent other = withTag(STANDBY, RaftClusters.TAG, "b");
        LanAgent failed = new LanAgent("p3", first.tags(), MemberStatus.FAILED);

        assertFails(Preflight.standbys(List.of(LEADER, first, first, other)), "separate Raft clusters");
        assertFails(Preflight.standbys(List.of(LEADER, first, first, failed)), "2 running standbys");
        assertThat(Preflight.standbys(List.of(LEADER, first, first, STANDBY)).level())
                .isEqualTo("ok");
    }

    @Test
    void ignoresStandbysAndServersThatLeft() {
        assertThat(Preflight.servers(
                                List.of(LEADER, STANDBY, server("c2", MemberStatus.LEFT)),
                                List.of(peer("c1", true), peer("p1", false)))
                        .level())
                .isEqualTo("ok");
    }

    @Test
    void requiresConsulsServersToBeExactlyTheVoters() {
        RaftServer leader = peer("c1", true);
        List<LanAgent> two = List.of(LEADER, server("c2", MemberStatus.ALIVE));

        assertFails(Preflight.servers(List.of(STANDBY), List.of(leader)), "No Consul server is in");
        assertFails(
                Preflight.servers(List.of(LEADER, server("c2", MemberStatus.FAILED)), List.of(leader)),
                "not running on c2");
        assertFails(Preflight.servers(two, List.of(peer("c2", true))), "No Consul server is the leader");
        assertFails(Preflight.servers(List.of(LEADER, STANDBY), List.of(leader, peer("p1", true))), "p1:8300");
        assertFails(Preflight.servers(two, List.of(leader, peer("c2", false))), "not voters: c2");
        assertFails(Preflight.servers(two, List.of(leader, peer("c2", true))), "untested with 2");
    }

    @Test
    void rejectsOnlyGatewaysThatCarryFederation() {
        assertFails(Preflight.federation(List.of(Map.of("consul-wan-federation", "1"))), "mesh gateways");
        assertThat(Preflight.federation(List.of(Map.of("zone", "1"))).level()).isEqualTo("ok");
    }

    @Test
    void warningsDoNotPreventATakeover() {
        Finding sessions = Warnings.sessions(List.of(LEADER, STANDBY), Set.of("c1", "p1", "web1"));

        assertThat(sessions.message()).startsWith("Sessions on c1 end");
        assertThat(Preflight.refusal(List.of(sessions, Preflight.ca("vault"), Preflight.ca(""))))
                .isEmpty();
    }

    @Test
    void shortensLongLists() {
        List<String> services =
                IntStream.range(0, 1000).mapToObj(number -> "s" + number).toList();

        assertThat(Warnings.mesh(services, false).message())
                .contains("and 993 more")
                .hasSizeLessThan(200);
    }
}
