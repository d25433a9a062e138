package dev.praetor.server.feature;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Member;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.KVSRequestCodec;
import dev.praetor.model.operator.AutopilotServerHealth;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.protocol.FeatureMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.MethodMetrics;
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
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Servers of different releases in one cluster. */
class MixedClusterTest {

    private static final Method<KVSRequest, Boolean> PUT = method("Widget.Put", Widgets.FEATURE);
    private static final Method<KVSRequest, Boolean> READ = method("Widget.Read", Widgets.FEATURE);
    /** Proposes the gated command without declaring its feature. */
    private static final Method<KVSRequest, Boolean> UNDECLARED_PUT = method("Widget.UndeclaredPut", Feature.BASELINE);

    private static final ServerModule MODULE = (registry, context) -> {
        for (Method<KVSRequest, Boolean> method : List.of(PUT, UNDECLARED_PUT)) {
            registry.method(
                    method,
                    (request, _) -> context.proposals()
                            .propose(Widgets.COMMAND, request, "raft apply failed: ")
                            .map(_ -> Responses.unshared(true)));
        }
        registry.method(READ, (_, _) -> Reply.of(Responses.unshared(true)));
    };

    private static final ServerRelease OLD = new ServerRelease(Set.of(), List.of());
    private static final ServerRelease NEW = new ServerRelease(Set.of(Widgets.FEATURE), List.of(MODULE));
    private static final ServerRelease NEWEST =
            new ServerRelease(Set.of(Widgets.FEATURE, new Feature("gadgets")), List.of(MODULE));

    private static final KVSRequest REQUEST = Widgets.put("k");

    private final TestCluster cluster = new TestCluster(3);
    private final Map<Integer, TestServer> servers = new HashMap<>();

    private static Method<KVSRequest, Boolean> method(String name, Feature feature) {
        return new Method<>(
                name,
                feature,
                PermissionRules.none(),
                RateClass.WRITE,
                MethodMetrics.NONE,
                Routing.write(),
                KVSRequestCodec.INSTANCE,
                Codecs.BOOL);
    }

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

    private static List<String> features(TestServer server) {
        return server.call(FeatureMethods.LIST, DCSpecificRequestCodec.ZERO);
    }

    private static void assertUnused(TestServer server) {
        assertThat(UsedFeatures.names(server.node.consensus().snapshot())).isEmpty();
        assertThat(Widgets.count(server.node.consensus().snapshot())).isZero();
    }

    private static AutopilotServerHealth health(TestServer leader, String id) {
        return leader.call(OperatorMethods.SERVER_HEALTH, DCSpecificRequestCodec.ZERO).servers().stream()
                .filter(server -> server.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void listsOnlyWhatEveryServerSupports() {
        TestServer leader = start(NEWEST, OLD, NEW);
        assertThat(features(leader)).isEmpty();
        run(1, NEWEST);
        assertThat(features(servers.get(1))).containsExactly("widgets");
        run(2, NEWEST);
        assertThat(features(leader)).containsExactly("gadgets", "widgets");
        assertUnused(leader);
    }

    @Test
    void rejectsGatedMethodsAndCommandsAndNamesTheOldServers() {
        TestServer leader = start(NEW, OLD, OLD);
        for (Method<KVSRequest, Boolean> method : List.of(READ, PUT, UNDECLARED_PUT)) {
            assertThat(leader.start(method, REQUEST).error())
                    .endsWith("\"widgets\" requires an upgrade of server-1, server-2")
                    .matches(error -> ErrorCode.parse(error) == ErrorCode.FEATURE_UNAVAILABLE);
        }
        assertUnused(leader);
    }

    @Test
    void followerNamesAnOldLeader() {
        start(OLD, NEW, NEW);
        assertThat(features(servers.get(1))).isEmpty();
        assertThat(servers.get(1).start(PUT, REQUEST).error()).endsWith("requires an upgrade of server-0");
    }

    @Test
    void nonVoterCounts() {
        TestServer leader = start(NEW, NEW, NEW);
        join(OLD);
        assertThat(leader.node.consensus().members()).contains(new Member("3", "127.0.0.1:8303", false));
        assertThat(features(leader)).isEmpty();
        assertThat(leader.start(PUT, REQUEST).error()).endsWith("requires an upgrade of server-3");
    }

    @Test
    void serverThatNeverRespondedSupportsNothing() {
        TestServer leader = start(NEW, NEW, NEW);
        servers.get(2).close();
        assertThat(features(leader)).isEmpty();
        assertThat(leader.start(READ, REQUEST).error()).contains("requires a response from server-2");
    }

    @Test
    void stoppedServerKeepsAFeatureListedButPreventsItsFirstUse() {
        TestServer leader = start(NEW, NEW, NEW);
        assertThat(features(leader)).containsExactly("widgets");
        servers.get(2).close();
        assertThat(features(leader)).containsExactly("widgets");
        assertThat(leader.call(READ, REQUEST)).isTrue();
        assertThat(leader.start(PUT, REQUEST).error()).contains("requires a response from server-2");
        assertUnused(leader);
    }

    @Test
    void noticesADowngradeRightBeforeTheFirstUse() {
        TestServer leader = start(NEW, NEW, NEW);
        assertThat(leader.call(READ, REQUEST)).isTrue();
        run(2, OLD);
        assertThat(leader.start(PUT, REQUEST).error()).endsWith("requires an upgrade of server-2");
        assertUnused(leader);
    }

    @Test
    void usedFeatureSurvivesTheLossOfTheLeader() {
        TestServer leader = start(NEW, NEW, NEW);
        assertThat(servers.get(2).call(PUT, REQUEST)).isTrue();
        leader.close();
        cluster.timers.advance(TestCluster.ELECTION);
        assertThat(features(servers.get(2))).containsExactly("widgets");
        assertThat(servers.get(2).call(PUT, Widgets.put("other"))).isTrue();
        assertThat(Widgets.count(servers.get(2).node.consensus().snapshot())).isEqualTo(2);
    }

    @Test
    void admitsAServerOnlyOnceItSupportsTheUsedFeatures() {
        TestServer leader = start(NEWEST, NEWEST, NEWEST);
        leader.call(PUT, REQUEST);
        join(OLD);
        leader.advance(Duration.ofMinutes(2));
        assertThat(leader.node.consensus().members()).map(Member::id).doesNotContain("3");
        assertThat(health(leader, "3").missingFeatures()).containsExactly("widgets");
        assertThat(leader.call(OperatorMethods.AUTOPILOT_STATE, DCSpecificRequestCodec.ZERO)
                        .servers()
                        .get("3")
                        .missingFeatures())
                .containsExactly("widgets");

        join(NEW);
        assertThat(leader.node.consensus().members()).map(Member::id).contains("3");
        assertThat(health(leader, "3").missingFeatures()).isNull();
        assertThat(features(leader)).containsExactly("widgets");
    }

    @Test
    void peerThatIsDowngradedAfterFirstUseIsUnhealthy() {
        TestServer leader = start(NEW, NEW, NEW);
        leader.call(PUT, REQUEST);
        assertThat(health(leader, "2").healthy()).isTrue();
        run(2, OLD);
        assertThat(health(leader, "2").healthy()).isFalse();
        assertThat(health(leader, "2").missingFeatures()).containsExactly("widgets");
    }
}
