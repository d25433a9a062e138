package dev.praetor.server.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.build.SeedSource;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.NoGossipTag;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.AgentReport;
import dev.praetor.model.heartbeat.AgentReports;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import dev.praetor.model.heartbeat.ReportSession;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.event.EventNames;
import dev.praetor.protocol.settings.CleanupSettings;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestFailures;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.server.heartbeat.Fleet.Agent;
import dev.praetor.server.members.AllMembers;
import dev.praetor.server.members.ServerTags;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class HeartbeatsTest {

    private final Fleet fleet = new Fleet(Seed.VALUE, AclSettings.OFF);

    @AfterEach
    void close() {
        fleet.close();
    }

    private TestServer leader() {
        return fleet.servers[fleet.leader()];
    }

    private AllMembers members() {
        return leader().node.heartbeats().members();
    }

    private Agent joined(String name) {
        Agent agent = fleet.join(name);
        fleet.advance(2);
        assertThat(fleet.health(name)).isEqualTo("passing");
        return agent;
    }

    @Test
    void everyServerListsAnAgentAndItsHeartbeatsWriteNothing() {
        Agent agent = joined("web");
        assertThat(agent.status).isEqualTo(HeartbeatAgent.ALIVE);
        for (TestServer server : fleet.servers) {
            Member member =
                    server.node.heartbeats().members().membersNamed("WEB").getFirst();
            assertThat(NoGossipTag.isSet(member)).isTrue();
            assertThat(server.node.heartbeats().members().members()).hasSize(4).contains(member);
        }
        long index = leader().node.consensus().snapshot().index();
        int calls = agent.calls;
        fleet.advance(200);
        assertThat(leader().node.consensus().snapshot().index()).isEqualTo(index);
        assertThat(agent.calls - calls).isBetween(37, 41);
    }

    @Test
    void silentAgentIsCriticalWithinTheTimeoutAndRecovers() {
        Agent agent = joined("web");
        agent.frozen = true;
        fleet.advance(12);
        assertThat(fleet.health("web")).isEqualTo("passing");
        fleet.advance(8);
        assertThat(fleet.health("web")).isEqualTo("critical");
        agent.frozen = false;
        fleet.advance(12);
        assertThat(fleet.health("web")).isEqualTo("passing");
    }

    @Test
    void anAgentThatDoesNotFitIntoTheStoreDelaysNoFailure() {
        Agent agent = joined("web");
        TestFailures.fillStore(fleet.cluster, leader());
        fleet.join("new");

        agent.frozen = true;
        fleet.advance(20);
        assertThat(fleet.health("web")).isEqualTo("critical");
        assertThat(fleet.health("new")).isEqualTo("absent");

        TestFailures.limitStore(fleet.cluster, 2);
        fleet.advance(12);
        assertThat(fleet.health("new")).isEqualTo("passing");
    }

    @Test
    void appliesTheConfiguredTimeout() {
        for (TestServer server : fleet.servers) {
            server.node.heartbeats().configure(new HeartbeatTimings(Duration.ofSeconds(5)));
        }
        Agent agent = joined("web");
        fleet.advance(30);
        assertThat(fleet.everCritical).isEmpty();
        agent.close();
        fleet.advance(5);
        assertThat(fleet.health("web")).isEqualTo("critical");
    }

    @Test
    void agentThatLeavesStaysRemovedAlthoughItsFormerServerStillHasIt() {
        Agent agent = joined("web");
        int former = agent.server();
        agent.unreachable.add(former);
        fleet.advance(8);
        assertThat(agent.server()).isNotEqualTo(former);
        agent.leave();
        fleet.advance(2);
        assertThat(fleet.health("web")).isEqualTo("absent");
        assertThat(fleet.servers[former].node.heartbeats().attachedAgents()).isOne();

        fleet.cluster.consensus.isolate(List.of(TestCluster.id(fleet.leader())));
        fleet.advance(3);
        fleet.cluster.consensus.heal();
        fleet.advance(60);
        assertThat(fleet.health("web")).isEqualTo("absent");
        assertThat(members().membersNamed("web").getFirst().status()).isEqualTo(MemberStatus.LEFT);
    }

    @Test
    void agentRejoinsRightAfterLeavingAndAnUpgradeUpdatesItsTags() {
        joined("web").leave();
        fleet.advance(1);
        Agent second = fleet.join(Fleet.details("web", 1), "", Fleet.SERVERS);
        fleet.advance(2);
        assertThat(fleet.health("web")).isEqualTo("passing");

        second.close();
        AgentDetails old = Fleet.details("web", 1);
        fleet.join(
                new AgentDetails("web", old.id(), old.address(), old.build(), "0.10.0+y", "", Duration.ZERO),
                "",
                Fleet.SERVERS);
        fleet.advance(40);
        assertThat(members().membersNamed("web").getFirst().tag("praetor_build"))
                .isEqualTo("0.10.0+y");
        assertThat(fleet.everCritical).isEmpty();
    }

    enum Fault {
        KILLED,
        FROZEN,
        CUT_OFF,
        UNREACHABLE,
        QUORUM_LOST,
        ALL_RESTARTED;

        void inject(Fleet fleet, int server, int seconds) {
            if (this == ALL_RESTARTED) {
                fleet.restartAll(seconds);
                return;
            }
            List<Integer> victims = switch (this) {
                case KILLED -> List.of(server);
                case QUORUM_LOST -> List.of(server, (server + 1) % 3);
                default -> List.of();
            };
            victims.forEach(fleet::kill);
            if (this == FROZEN || this == CUT_OFF) {
                fleet.cluster.consensus.isolate(List.of(TestCluster.id(server)));
            }
            if (this == FROZEN || this == UNREACHABLE) {
                fleet.silent.add(server);
            }
            fleet.advance(seconds);
            fleet.silent.clear();
            fleet.cluster.consensus.heal();
            victims.forEach(fleet::start);
        }
    }

    private static List<Agent> joinDirectlyAndThroughBalancer(Fleet fleet, int count) {
        List<Agent> agents = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            AgentDetails details = Fleet.details("n" + number, number);
            agents.add(number % 2 == 1 ? fleet.joinBehindBalancer(details) : fleet.join(details, "", Fleet.SERVERS));
        }
        fleet.advance(5);
        assertThat(agents).allMatch(agent -> fleet.health(agent.name).equals("passing"));
        return agents;
    }

    @ParameterizedTest
    @EnumSource
    void faultOfAnyServerFailsOnlyTheAgentThatDiedWithIt(Fault fault) {
        List<Agent> agents = joinDirectlyAndThroughBalancer(fleet, 12);
        for (int server = 0; server < 3; server++) {
            agents.get(server).close();
            fault.inject(fleet, server, 40);
            fleet.advance(30);
            assertThat(fleet.everCritical)
                    .containsExactlyInAnyOrderElementsOf(agents.subList(0, server + 1).stream()
                            .map(agent -> agent.name)
                            .toList());
        }
    }

    @ParameterizedTest
    @SeedSource(count = 2)
    void noLiveAgentFailsUnderRandomFaults(long seed) {
        Random random = new Random(seed);
        try (Fleet faulty = new Fleet(seed, AclSettings.OFF)) {
            List<Agent> agents = joinDirectlyAndThroughBalancer(faulty, 10);
            for (int round = 0; round < 20; round++) {
                Fault.values()[random.nextInt(Fault.values().length)].inject(
                        faulty, random.nextInt(3), 1 + random.nextInt(30));
                // An agent that loses one server after another within a single timeout may fail.
                faulty.advance(9 + random.nextInt(10));
            }
            faulty.advance(30);
            assertThat(faulty.everCritical).isEmpty();
            agents.subList(0, 5).forEach(Agent::close);
            faulty.advance(20);
            assertThat(faulty.everCritical).hasSize(5);
            agents.subList(5, 9).forEach(Agent::close);
            faulty.advance(20);
            agents.getLast().close();
            faulty.advance(20);
            assertThat(faulty.everCritical).hasSize(agents.size());
        }
    }

    @Test
    void gracePeriodLastsWhileAgentsKeepReturning() {
        List<Agent> agents = IntStream.range(0, 12)
                .mapToObj(number -> fleet.join("n" + number))
                .toList();
        fleet.advance(2);
        agents.forEach(agent -> agent.frozen = true);
        fleet.restartAll(5);
        for (Agent agent : agents.subList(1, 12)) {
            agent.frozen = false;
            fleet.advance(3);
        }
        fleet.advance(25);
        assertThat(fleet.everCritical).containsExactly("n0");
    }

    @Test
    void agentsOnBadLinksDoNotHideADeathAfterAnElection() {
        Agent victim = joined("victim");
        List<Agent> flapping = IntStream.range(0, 4)
                .mapToObj(number -> fleet.join("n" + number))
                .toList();
        fleet.advance(2);
        flapping.forEach(Agent::close);
        fleet.restartAll(5);
        // Each gets a heartbeat through every 24 seconds, so one of them returns every 6.
        for (int turn = 0; turn < 8; turn++) {
            Agent brief = fleet.join(Fleet.details("n" + turn % 4, 2 + turn % 4), "", Fleet.SERVERS);
            fleet.advance(1);
            brief.close();
            fleet.advance(turn == 4 ? 3 : 5);
            if (turn == 4) {
                assertThat(fleet.health("victim")).isEqualTo("passing");
                victim.close();
                fleet.advance(2);
            }
        }
        assertThat(fleet.health("victim")).isEqualTo("critical");
    }

    @Test
    void agentThatHasAlreadyReconnectedGetsNoExtraTime() {
        // These keep the silent agents a minority, so that failures do not pause.
        for (int number = 10; number < 18; number++) {
            fleet.join(Fleet.details("n" + number, number), "", List.of(), List.of(Fleet.SERVERS.get(fleet.leader())));
        }
        int lost = (fleet.leader() + 1) % 3;
        List<Agent> agents = IntStream.range(0, 7)
                .mapToObj(number -> fleet.join(
                        Fleet.details("n" + number, number), "", List.of(), List.of(Fleet.SERVERS.get(lost))))
                .toList();
        fleet.advance(2);
        agents.forEach(agent -> agent.sender.setLearned(Fleet.SERVERS));
        List<Agent> slow = agents.subList(1, agents.size());
        slow.forEach(agent -> agent.frozen = true);
        fleet.kill(lost);
        fleet.advance(2);
        agents.getFirst().close();
        for (Agent agent : slow) {
            fleet.advance(5);
            agent.frozen = false;
        }
        assertThat(fleet.everCritical).containsExactly("n0");
    }

    private static List<InetSocketAddress> deadAddresses(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new InetSocketAddress("127.0.0.1", 9100 + number))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void agentFindsAServerInTimeAmongManySilentAddresses(boolean lastResponseArrives) {
        Agent web = fleet.join(Fleet.details("web", 1), "", List.of(), List.of(Fleet.SERVERS.get(1)));
        fleet.advance(2);
        List<InetSocketAddress> others = new ArrayList<>(deadAddresses(20));
        others.addAll(Fleet.SERVERS.subList(1, 3));
        for (int round = 0; round < 40; round++) {
            // Addresses that return get new random positions.
            web.sender.setLearned(Fleet.SERVERS.subList(1, 3));
            web.sender.setLearned(others);
            web.unreachable.clear();
            int server = Fleet.SERVERS.indexOf(web.sender.server().address());
            if (lastResponseArrives) {
                // The worst case: the next heartbeat is lost, so the agent notices a whole interval later.
                web.onResponse = () -> web.unreachable.add(server);
            } else {
                web.unreachable.add(server);
            }
            fleet.advance(30);
            assertThat(web.server()).isNotEqualTo(server);
        }
        assertThat(fleet.everCritical).isEmpty();
    }

    @Test
    void silentConfiguredAddressDoesNotHoldUpTheLearnedOnes() {
        Agent web = fleet.join(
                Fleet.details("web", 1), "", deadAddresses(1), deadAddresses(21).subList(1, 21));
        fleet.advance(2);
        // One attempt about every 240 ms, although the configured address has every second turn and is still being
        // tried.
        assertThat(web.calls).isGreaterThanOrEqualTo(8);
    }

    @Test
    void agentLearnsItsLoadBalancersNewAddressAtTheFirstFailure() {
        List<InetSocketAddress> old = new ArrayList<>(List.of(Fleet.SERVERS.get(1)));
        Agent web = fleet.join(Fleet.details("web", 1), "", old, List.of());
        fleet.advance(2);
        old.addAll(deadAddresses(60));
        web.sender.addConfigured(old);
        web.onInterrupted = () -> web.sender.replaceConfigured(old, List.of(Fleet.BALANCER));
        web.behindBalancer = true;
        fleet.advance(14);
        assertThat(web.sender.alternatives()).extracting(ServerAddress::address).containsExactly(Fleet.BALANCER);
        assertThat(web.sender.server().address()).isEqualTo(Fleet.BALANCER);
        assertThat(fleet.everCritical).isEmpty();
    }

    @Test
    void pauseOfAllServersFailsNobody() {
        joined("web");
        fleet.advance(30);
        fleet.cluster.clock.advance(Duration.ofMinutes(1));
        fleet.advance(40);
        assertThat(fleet.everCritical).isEmpty();
    }

    @Test
    void nameBelongsToItsFirstLiveAgent() {
        Agent first = joined("web");
        Agent second = fleet.join("WEB");
        fleet.advance(30);
        assertThat(second.error).contains("Node name conflicts with another node at 10.0.0.1. Names must be unique!");
        assertThat(fleet.everCritical).isEmpty();

        first.close();
        fleet.advance(30);
        assertThat(second.status).isEqualTo(HeartbeatAgent.ALIVE);
        assertThat(fleet.health("web")).isEqualTo("passing");
    }

    @Test
    void rejectsTheNameOfAServerOrAPoolMemberAndTheIdOfALiveAgent() {
        joined("web");
        fleet.cluster.gossip.alive(
                FakeGossip.client("db", Fleet.details("db", 99).id()));
        fleet.cluster.gossip.failed("server-2");
        Agent server = fleet.join("server-2");
        Agent member = fleet.join("db");
        Agent clone = fleet.join(Fleet.details("copy", 1), "", Fleet.SERVERS);
        Agent serverClone = fleet.join(
                new AgentDetails("twin", TestServer.ID, "10.0.0.7", "", "", "", Duration.ZERO), "", Fleet.SERVERS);
        fleet.advance(2);
        assertThat(serverClone.error).contains("belongs to a server");
        assertThat(server.error).contains("Names must be unique");
        assertThat(member.error).contains("another node at 127.0.0.9");
        assertThat(clone.error).contains("belongs to the live agent \"web\"");
        assertThat(members().storedMembers()).hasSize(1);
    }

    @Test
    void agentSwitchesToHeartbeatsAndBackWithoutTurningCritical() {
        AgentDetails details = Fleet.details("web", 1);
        Member gossiping = ServerTags.member(
                "web",
                new InetSocketAddress(details.address(), 8301),
                Map.of("role", "node", "dc", "dc1", "id", details.id()));
        leader().node.cleanup().configure(new CleanupSettings(Duration.ofSeconds(5), 1));
        fleet.cluster.gossip.alive(gossiping);
        Agent agent = joined("web");
        fleet.cluster.gossip.failed("web");
        fleet.advance(130);
        assertThat(fleet.health("web")).isEqualTo("passing");

        agent.close();
        fleet.cluster.gossip.alive(gossiping);
        fleet.advance(30);
        assertThat(members().storedMembers()).isEmpty();
        assertThat(members().membersNamed("web")).containsExactly(gossiping);
        assertThat(fleet.everCritical).isEmpty();
    }

    @Test
    void forceLeaveRemovesADeadAgentButNotALiveOne() {
        joined("live");
        joined("failed").close();
        Agent dying = joined("dying");
        fleet.advance(20);
        dying.close();
        List<Object> outcomes = new ArrayList<>();
        members().forceLeave("live", true).whenDone(outcomes::add);
        members().forceLeave("failed", true).whenDone(outcomes::add);
        members().forceLeave("dying", false).whenDone(outcomes::add);
        fleet.advance(1);
        assertThat(outcomes).hasSize(3);
        assertThat(fleet.health("failed")).isEqualTo("absent");
        fleet.advance(20);
        assertThat(fleet.health("live")).isEqualTo("passing");
        assertThat(fleet.health("dying")).isEqualTo("absent");
        assertThat(members().storedMembers()).extracting(Member::name).containsExactly("dying", "live");
    }

    @Test
    void failedAgentIsRemovedByCleanupOrAfterItsReconnectTimeout() {
        AgentDetails base = Fleet.details("short", 50);
        Agent agent = fleet.join(
                new AgentDetails("short", base.id(), base.address(), "", "", "", Duration.ofMinutes(1)),
                "",
                Fleet.SERVERS);
        joined("usual").close();
        agent.close();
        fleet.advance(70);
        assertThat(fleet.health("short")).isEqualTo("critical");
        fleet.advance(30);
        assertThat(fleet.health("short")).isEqualTo("absent");
        assertThat(fleet.health("usual")).isEqualTo("critical");

        leader().node.cleanup().configure(new CleanupSettings(Duration.ofSeconds(10), 1));
        fleet.advance(3);
        assertThat(fleet.health("usual")).isEqualTo("absent");
        assertThat(members().storedMembers()).isEmpty();
    }

    @Test
    void restoreKeepsTheMembers() {
        joined("web");
        TestRestores.restoreCurrentState(leader());
        fleet.advance(130);
        assertThat(fleet.health("web")).isEqualTo("passing");
        assertThat(fleet.everCritical).isEmpty();
    }

    @Test
    void eventsArrivePromptlyAndSurviveAMove() {
        Agent web = joined("web");
        Agent db = joined("db");
        var lan = fleet.cluster.gossip.pools(TestServer.NODE).lan();
        lan.event("consul:event:deploy", new byte[0], false);
        lan.event(EventNames.REMOVAL, "DB".getBytes(StandardCharsets.UTF_8), false);
        fleet.advance(1);
        assertThat(web.events).containsExactly("consul:event:deploy");
        assertThat(db.events).containsExactly("consul:event:deploy", EventNames.REMOVAL);

        web.unreachable.add(web.server());
        lan.event("consul:event:missed", new byte[0], false);
        fleet.advance(9);
        assertThat(web.events).contains("consul:event:missed");
    }

    @Test
    void leaderIgnoresReportsThatNoServerConfirms() {
        Agent agent = joined("web");
        long index = members().row("web").modifyIndex();
        List<AgentReport> leave = List.of(new AgentReport(Fleet.details("web", 1), HeartbeatAgent.LEFT, index, false));
        for (String server : List.of(TestCluster.id(agent.server()), "stranger")) {
            ReportSession forged = new ReportSession(server, "guess");
            assertThat(leader().rejection(HeartbeatMethods.REPORT, new AgentReports(forged, true, leave)))
                    .contains("only a Raft peer");
            assertThat(leader().rejection(HeartbeatMethods.REPORT, new AgentReports(forged, false, leave)))
                    .contains("the session has ended");
        }
        fleet.advance(30);
        assertThat(members().row("web").modifyIndex()).isEqualTo(index);
    }

    @Test
    void anotherNodesCertificateNeitherKeepsAnAgentAliveNorRemovesIt() {
        Agent web = joined("web");
        Agent impostor = fleet.join(Fleet.details("web", 1), "", Fleet.SERVERS);
        impostor.certificate = "db";
        impostor.leave();
        fleet.advance(30);
        assertThat(impostor.error).contains("the certificate of node \"db\" cannot send another node's heartbeats");
        assertThat(fleet.health("web")).isEqualTo("passing");

        web.close();
        fleet.join(Fleet.details("web", 1), "", Fleet.SERVERS).certificate = "db";
        fleet.advance(20);
        assertThat(fleet.health("web")).isEqualTo("critical");
    }

    @Test
    void anotherServerThatRespondsToAProbeGetsTheNextRequest() {
        Agent web = fleet.join(Fleet.details("web", 1), "", List.of(Fleet.BALANCER));
        assertThat(web.sender.alternatives()).isEmpty();
        fleet.advance(2);
        assertThat(web.sender.alternatives())
                .extracting(ServerAddress::address)
                .containsAll(Fleet.SERVERS)
                .endsWith(Fleet.BALANCER);

        ServerAddress balancer = web.sender.alternatives().getLast();
        web.sender.prefer(balancer);
        assertThat(web.sender.server()).isEqualTo(balancer);
        fleet.advance(2);

        long generation = web.sender.generation();
        fleet.silent.add(web.server());
        fleet.advance(10);
        assertThat(web.sender.server()).isEqualTo(balancer);
        assertThat(web.sender.generation()).isGreaterThan(generation);

        web.frozen = true;
        fleet.advance(25);
        assertThat(web.sender.alternatives()).isEmpty();
    }

    @Test
    void serversInRetryJoinDoNotDelayTheLoadBalancer() {
        Agent web = fleet.join(
                Fleet.details("web", 1),
                "",
                Stream.concat(Fleet.SERVERS.stream(), Stream.of(Fleet.BALANCER)).toList());
        web.behindBalancer = true;
        fleet.advance(30);
        fleet.silent.add(web.server());
        fleet.advance(40);
        assertThat(fleet.health("web")).isEqualTo("passing");
        assertThat(fleet.everCritical).isEmpty();
    }

    @Test
    void deniedAgentStillFindsALiveServerForItsOtherRequests() {
        Agent web = fleet.join(Fleet.details("web", 1), "", Fleet.SERVERS);
        web.certificate = "db";
        fleet.advance(10);
        InetSocketAddress first = web.sender.server().address();
        fleet.kill(Fleet.SERVERS.indexOf(first));
        fleet.advance(10);
        assertThat(web.sender.server().address()).isNotEqualTo(first);
    }

    @Test
    void rejectsInvalidDetails() {
        AgentDetails valid = Fleet.details("web", 1);
        Agent longName = fleet.join(Fleet.details("x".repeat(513), 1), "", Fleet.SERVERS);
        Agent badId =
                fleet.join(new AgentDetails("a", "7", valid.address(), "", "", "", Duration.ZERO), "", Fleet.SERVERS);
        Agent badAddress = fleet.join(
                new AgentDetails("b", valid.id(), "b.example", "", "", "", Duration.ZERO), "", Fleet.SERVERS);
        fleet.advance(2);
        assertThat(longName.error).contains("longer than 512 characters");
        assertThat(badId.error).contains("needs a node name and a UUID");
        assertThat(badAddress.error).contains("\"b.example\" is not an IP address");
        assertThat(members().storedMembers()).isEmpty();
    }
}
