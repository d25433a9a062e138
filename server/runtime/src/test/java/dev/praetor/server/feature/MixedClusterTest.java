package dev.praetor.server.feature;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Member;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.FinishUpgradeRequest;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.KVSRequestCodec;
import dev.praetor.model.operator.AutopilotServerHealth;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.protocol.FeatureMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.protocol.PermissionRules;
import dev.praetor.protocol.RateClass;
import dev.praetor.protocol.Routing;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.ServerRelease;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.module.ServerModule;
import dev.praetor.state.feature.UsedFeatures;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Servers of different releases in one cluster. */
class MixedClusterTest {

    private static final Method<KVSRequest, Boolean> PUT = new Method<>(
            "Widget.Put",
            PermissionRules.none(),
            RateClass.WRITE,
            Routing.write(),
            KVSRequestCodec.INSTANCE,
            Codecs.BOOL);

    private static final ServerModule MODULE = (registry, context) -> registry.method(
            PUT,
            (request, _) -> context.proposals()
                    .propose(Widgets.COMMAND, request, "raft apply failed: ")
                    .map(_ -> Responses.unshared(true)));

    private static final ServerRelease OLD = new ServerRelease(Widgets.PREVIOUS, List.of());
    private static final ServerRelease NEW = new ServerRelease(ClusterVersion.NEWEST, List.of(MODULE));
    private static final List<String> ADDED = ClusterVersion.NEWEST.names().stream()
            .filter(name -> !Widgets.PREVIOUS.names().contains(name))
            .sorted()
            .toList();

    private static final FinishUpgradeRequest FINISH = new FinishUpgradeRequest("", TestServer.NO_TOKEN);
    private static final KVSRequest REQUEST = Widgets.put("k");

    private final TestCluster cluster = new TestCluster(3, Widgets.PREVIOUS.names());
    private final Map<Integer, TestServer> servers = new HashMap<>();

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** Starts servers 0, 1 and 2. Server 0 becomes the leader. */
    private TestServer start(ServerRelease... releases) {
        for (int number = 0; number < releases.length; number++) {
            run(number, releases[number]);
        }
        cluster.timers.advance(TestCluster.ELECTION);
        return servers.get(0);
    }

    /** Starts or restarts a server. */
    private TestServer run(int number, ServerRelease release) {
        if (servers.containsKey(number)) {
            servers.get(number).close();
        }
        cluster.release = release;
        servers.put(number, cluster.start(number));
        return servers.get(number);
    }

    /** Starts or restarts a fourth server. Test servers gossip bootstrap mode, which would keep it out. */
    private void join(ServerRelease release) {
        run(3, release);
        cluster.gossip.alive(FakeGossip.server("server-3", "3", 8303, Map.of()));
    }

    private static boolean finishUpgrade(TestServer server) {
        return server.call(FeatureMethods.FINISH_UPGRADE, FINISH);
    }

    private static void assertUnused(TestServer server) {
        assertThat(UsedFeatures.version(server.node.consensus().snapshot())).isEqualTo(Widgets.PREVIOUS);
        assertThat(Widgets.count(server.node.consensus().snapshot())).isZero();
    }

    private static AutopilotServerHealth health(TestServer leader, String id) {
        return leader.call(OperatorMethods.SERVER_HEALTH, DCSpecificRequestCodec.ZERO).servers().stream()
                .filter(server -> server.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void newerCommandWaitsForFinishUpgradeWhichNamesTheOldServers() {
        TestServer leader = start(NEW, OLD, OLD);

        assertThat(leader.rejection(PUT, REQUEST))
                .contains("praetor operator finish-upgrade")
                .matches(error -> ErrorCode.parse(error) == ErrorCode.FEATURE_UNAVAILABLE);
        assertThat(leader.rejection(FeatureMethods.FINISH_UPGRADE, FINISH))
                .endsWith("requires an upgrade of server-1 and an upgrade of server-2")
                .matches(error -> ErrorCode.parse(error) == ErrorCode.FEATURE_UNAVAILABLE);
        assertUnused(leader);

        run(1, NEW);
        run(2, NEW);
        assertThat(leader.rejection(PUT, REQUEST)).contains("praetor operator finish-upgrade");
        assertThat(finishUpgrade(leader)).isTrue();
        assertThat(leader.call(PUT, REQUEST)).isTrue();
    }

    @Test
    void nonVoterCounts() {
        TestServer leader = start(NEW, NEW, NEW);
        join(OLD);

        assertThat(leader.node.consensus().members()).contains(new Member("3", "127.0.0.1:8303", false));
        assertThat(leader.rejection(FeatureMethods.FINISH_UPGRADE, FINISH)).endsWith("requires an upgrade of server-3");
    }

    @Test
    void stoppedServerPreventsOnlyTheRaise() {
        TestServer leader = start(NEW, NEW, NEW);
        servers.get(2).close();

        assertThat(leader.call(FeatureMethods.LIST, DCSpecificRequestCodec.ZERO))
                .containsExactlyInAnyOrderElementsOf(ClusterVersion.SHARED.names());
        assertThat(leader.rejection(FeatureMethods.FINISH_UPGRADE, FINISH)).contains("a response from server-2");
        assertUnused(leader);
    }

    @Test
    void versionSurvivesTheLossOfTheLeader() {
        TestServer leader = start(NEW, NEW, NEW);
        finishUpgrade(servers.get(2));

        leader.close();
        cluster.timers.advance(TestCluster.ELECTION);

        assertThat(finishUpgrade(servers.get(2))).isFalse();
        assertThat(servers.get(2).call(PUT, REQUEST)).isTrue();
        assertThat(Widgets.count(servers.get(2).node.consensus().snapshot())).isOne();
    }

    @Test
    void admitsAServerOnlyOnceItSupportsTheVersion() {
        TestServer leader = start(NEW, NEW, NEW);
        finishUpgrade(leader);

        join(OLD);
        leader.advance(Duration.ofMinutes(2));

        assertThat(leader.node.consensus().members()).map(Member::id).doesNotContain("3");
        assertThat(health(leader, "3").missingFeatures()).isEqualTo(ADDED);
        assertThat(leader.call(OperatorMethods.AUTOPILOT_STATE, DCSpecificRequestCodec.ZERO)
                        .servers()
                        .get("3")
                        .missingFeatures())
                .isEqualTo(ADDED);

        join(NEW);

        assertThat(leader.node.consensus().members()).map(Member::id).contains("3");
        assertThat(health(leader, "3").missingFeatures()).isNull();
    }

    @Test
    void peerThatIsDowngradedAfterTheRaiseIsUnhealthy() {
        TestServer leader = start(NEW, NEW, NEW);
        finishUpgrade(leader);
        assertThat(health(leader, "2").healthy()).isTrue();

        run(2, OLD);

        assertThat(health(leader, "2").healthy()).isFalse();
        assertThat(health(leader, "2").missingFeatures()).isEqualTo(ADDED);
    }
}
