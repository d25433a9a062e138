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

    @Test
    void aFederatedDatacenterNeedsItsStandbysInConsulsWanPool() {
        List<LanAgent> both = List.of(LEADER, STANDBY);
        List<String> federated = List.of("dc1", "dc2");

        assertFails(Preflight.wanPool(federated, both, List.of(STANDBY)), "WAN pool: p1");
        assertFails(Preflight.wanPool(federated, both, List.of(LEADER)), "WAN pool: p1");
        assertThat(Preflight.refusal(List.of(
                        Preflight.wanPool(federated, both, both), Preflight.wanPool(List.of("dc1"), both, List.of()))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "consul, 1.21.4+ent:abc, Enterprise",
        "node, 1.21.4+ent.fips1402:abc, Enterprise",
        "consul, 1.14.11:abc, 1.15 or later on the servers n (1.14.11)",
        "consul, 1.2.15:abc, servers n (1.2.15)",
        "consul, '', servers n (unknown)",
        "consul, 1.20.6:abc, 'different minor releases: c1 (1.21.4), n (1.20.6)'",
        "consul, 2.21.4:abc, different minor releases",
        "node, 1.9.17:abc, 1.10 or later on the client agents n (1.9.17)",
        "node, '', (unknown)"
    })
    void rejectsAnUntestedReleaseUntilItLeaves(String role, String build, String reason) {
        assertFails(Preflight.version(List.of(LEADER, agent("n", role, build, MemberStatus.ALIVE)), List.of()), reason);
        assertThat(Preflight.version(List.of(LEADER, agent("n", role, build, MemberStatus.LEFT)), List.of())
                        .level())
                .isEqualTo("ok");
    }

    @ParameterizedTest
    @CsvSource({
        "1.15.0:a, 1.15.10:b, 1.10.0:c, ok, 'in use: 1.10, 1.15'",
        "1.21.4:a, 1.21.0rc1:b, 1.21.4:c, ok, in use: 1.21",
        "1.22.7:a, 1.22.0:b, 1.14.2:c, ok, 'in use: 1.14, 1.22'",
        "1.22.7:a, 1.22.0:b, 1.23.0:c, warn, on n (1.23.0)",
        "1.23.0dev:a, 1.23.0dev:b, 1.22.0:c, warn, 'c1 (1.23.0dev), c2 (1.23.0dev)'",
        "2.0.1:a, 2.0.4:b, 1.10.0:c, warn, 'c1 (2.0.1), c2 (2.0.4)'"
    })
    void acceptsServersOnOneMinorRelease(String first, String second, String client, String level, String message) {
        Finding finding = Preflight.version(
                List.of(
                        agent("c1", "consul", first, MemberStatus.ALIVE),
                        agent("c2", "consul", second, MemberStatus.ALIVE),
                        agent("n", "node", client, MemberStatus.ALIVE),
                        STANDBY),
                List.of());

        assertThat(finding.level()).isEqualTo(level);
        assertThat(finding.message()).endsWith(message);
    }

    @Test
    void acceptsAnySupportedReleaseInAFederatedDatacenter() {
        LanAgent supported = agent("s1.dc2", "consul", "1.15.4:abc", MemberStatus.ALIVE);
        LanAgent old = agent("s1.dc3", "consul", "1.14.4:abc", MemberStatus.ALIVE);

        assertThat(Preflight.version(List.of(LEADER), List.of(LEADER, supported))
                        .level())
                .isEqualTo("ok");
        assertFails(Preflight.version(List.of(LEADER), List.of(LEADER, old)), "s1.dc3 (1.14.4)");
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
    void warnsAboutDataplanesOnServersThatKeepStaleStreams() {
        List<LanAgent> old = List.of(agent("c1", "consul", "1.17.3:abc", MemberStatus.ALIVE));

        assertThat(Warnings.addresses(old, List.of(), Set.of("pod")).message()).contains("before Consul 1.18");
        assertThat(Warnings.addresses(List.of(LEADER), List.of(), Set.of("pod")).message())
                .doesNotContain("1.18");
        assertThat(Warnings.addresses(old, List.of(), Set.of()).level()).isEqualTo("ok");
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
