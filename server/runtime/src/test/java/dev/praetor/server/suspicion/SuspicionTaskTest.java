package dev.praetor.server.suspicion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.SeedSource;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.OverdueProbes;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.Suspicions;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.heartbeat.RestartNotice;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.RestartMethods;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.snapshot.StateStreamWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Each node has one instance, whose check is named like the node. */
final class SuspicionTaskTest {

    private TestCluster cluster = new TestCluster(3);
    private final List<TestServer> servers = new ArrayList<>();

    @BeforeEach
    void start() {
        IntStream.range(0, 3).forEach(number -> servers.add(cluster.start(number)));
        advance(2000);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private TestServer leader() {
        return servers.stream()
                .filter(server -> server.node.consensus().leadership().leading())
                .findFirst()
                .orElseThrow();
    }

    private StateSnapshot state() {
        return leader().node.consensus().snapshot();
    }

    private void advance(long millis) {
        cluster.timers.advance(Duration.ofMillis(millis));
    }

    private void add(String node, String service, String status, String... tags) {
        register(node, new NodeServiceBuilder().id(service).service(service).tags(List.of(tags)), node, status);
    }

    private void register(String node, NodeServiceBuilder service, String checkId, String status) {
        NodeService built = service.port(80).build();
        HealthCheck check = new HealthCheckBuilder()
                .node(node)
                .checkId(checkId)
                .name(checkId)
                .serviceId(built.id())
                .status(status)
                .build();
        leader().call(
                        CatalogMethods.REGISTER,
                        new RegisterRequestBuilder()
                                .node(node)
                                .address("127.0.0.1")
                                .service(built)
                                .check(check)
                                .build());
    }

    private void addWeb(String... nodes) {
        Stream.of(nodes).forEach(node -> add(node, "web", "passing"));
    }

    private void report(String node, List<String> overdue, List<String> recovered) {
        leader().call(CatalogMethods.OVERDUE, new OverdueProbes("", node, overdue, recovered, TestServer.NO_TOKEN));
    }

    private void overdue(String... nodes) {
        for (String node : nodes) {
            report(node, List.of(node), List.of());
            advance(1);
        }
        advance(400);
    }

    private void recover(String node) {
        report(node, List.of(), List.of(node));
        advance(100);
    }

    private List<String> listed(String service) {
        StateSnapshot state = state();
        return CatalogReads.instances(state, service).stream()
                .filter(instance -> !CatalogReads.health(state, instance).equals("critical"))
                .map(ServiceInstance::node)
                .toList();
    }

    private List<String> checkIds(String node) {
        return CatalogReads.checks(state(), node).stream()
                .map(HealthCheck::checkId)
                .toList();
    }

    @Test
    void anOverdueInstanceLeavesAndKeepsItsStatusUntilItRecovers() {
        addWeb("a", "b");

        overdue("a");
        assertThat(listed("web")).containsExactly("b");
        assertThat(checkIds("a")).containsExactly("_suspect:_silent:a@web", "a");
        assertThat(CatalogReads.check(state(), "a", "a").status()).isEqualTo("passing");

        recover("a");
        assertThat(checkIds("a")).containsExactly("a");
    }

    @Test
    void anOverloadLeavesHalfOfEachGroupAndAnOnlyPrimary() {
        add("a", "db", "passing", "primary");
        Stream.of("b", "c", "d", "e", "f").forEach(node -> add(node, "db", "passing", "replica"));
        add("g", "db", "critical", "replica");
        add("h", "db", "warning", "replica");

        overdue("a", "h", "g", "f", "e", "d", "c", "b");

        assertThat(listed("db")).containsExactly("a", "b", "c", "d", "h");
    }

    @Test
    void aMarkIsLiftedWhenTheOtherHalfFails() {
        addWeb("a", "b");
        overdue("a");

        add("b", "web", "critical");
        advance(100);

        assertThat(listed("web")).containsExactly("a");
    }

    @Test
    void theMarkGoesWithTheFailureAndDoesNotReturnWithTheNextSuccess() {
        addWeb("a", "b");
        overdue("a");

        add("a", "web", "critical");
        advance(100);
        assertThat(checkIds("a")).containsExactly("a");

        addWeb("a");
        advance(500);
        assertThat(listed("web")).containsExactly("a", "b");
    }

    @Test
    void aMarkLastsOnlyWhileItsAgentRenewsIt() {
        addWeb("a", "b");
        for (int round = 0; round < 5; round++) {
            overdue("a");
            advance(2000);
            assertThat(listed("web")).containsExactly("b");
        }

        advance(3000);

        assertThat(checkIds("a")).containsExactly("a");
    }

    @Test
    void aNewLeaderKeepsTheRenewedMarksAndRemovesTheOthers() {
        addWeb("a", "b", "c", "d");
        overdue("a", "b");

        TestServer old = leader();
        old.close();
        servers.remove(old);
        advance(2000);
        assertThat(listed("web")).containsExactly("c", "d");
        for (int round = 0; round < 3; round++) {
            overdue("b");
            advance(2000);
        }

        assertThat(listed("web")).containsExactly("a", "c", "d");
    }

    @Test
    void antiEntropyCannotRemoveAMarkThatIsStillNeeded() {
        addWeb("a", "b");
        overdue("a");

        leader().call(
                        CatalogMethods.DEREGISTER,
                        new DeregisterRequest("", "a", "", "_suspect:_silent:a@web", "", TestServer.NO_TOKEN));

        assertThat(listed("web")).containsExactly("b");
    }

    @Test
    void aSnapshotOmitsTheMarks() throws IOException {
        addWeb("a", "b");
        overdue("a");
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();

        StateStreamWriter.write(state(), snapshot);

        assertThat(snapshot.toString(StandardCharsets.ISO_8859_1))
                .contains("web")
                .doesNotContain("_suspect");
    }

    @Test
    void aSlowMachineIsSuspectedOnlyAFewTimesUntilItsMistakesAreForgotten() {
        addWeb("a", "b");
        int suspicions = 0;
        for (int round = 0; round < 50; round++) {
            overdue("a");
            advance(1500);
            suspicions += 2 - listed("web").size();
            recover("a");
            advance(3000);
        }
        assertThat(suspicions).isEqualTo(4);

        advance(Doubts.MEMORY.toMillis());
        overdue("a");
        assertThat(listed("web")).containsExactly("b");
    }

    @Test
    void theSidecarLeavesWithItsService() {
        for (String node : List.of("a", "b")) {
            addWeb(node);
            NodeServiceBuilder proxy = new NodeServiceBuilder()
                    .kind("connect-proxy")
                    .id("proxy@1")
                    .service("web-proxy")
                    .proxy(new ConnectProxyConfigBuilder()
                            .destinationServiceName("web")
                            .destinationServiceId("web")
                            .build());
            register(node, proxy, "listening", "passing");
        }

        overdue("a");

        assertThat(listed("web-proxy")).containsExactly("b");
        assertThat(checkIds("a").stream().map(Suspicions::markedBy)).containsExactly("a", "a", "a", "listening");
    }

    @Test
    void aSuspectedNodeLosesOnlyTheInstancesThatOthersCanReplace() {
        cluster.gossip.alive(FakeGossip.client("a", ""));
        addWeb("a", "b");
        register("a", new NodeServiceBuilder().id("db").service("db"), "db", "passing");

        cluster.gossip.suspect("a");
        advance(400);
        assertThat(listed("web")).containsExactly("b");
        assertThat(listed("db")).containsExactly("a");

        cluster.gossip.refute("a");
        advance(100);
        assertThat(listed("web")).containsExactly("a", "b");
    }

    @Test
    void aNodeThatHasFailedReturnsWithoutItsSuspicion() {
        cluster.gossip.alive(FakeGossip.client("a", ""));
        addWeb("a", "b");
        cluster.gossip.suspect("a");
        advance(400);

        cluster.gossip.failed("a");
        cluster.gossip.alive(FakeGossip.client("a", ""));
        advance(200);

        assertThat(listed("web")).containsExactly("a", "b");
    }

    @Test
    void aPlannedRestartRaisesNoSuspicion() {
        cluster.gossip.alive(FakeGossip.client("a", ""));
        addWeb("a", "b");
        leader().call(RestartMethods.PLAN, new RestartNotice("dc1", "a", "", TestServer.NO_TOKEN));

        cluster.gossip.suspect("a");
        advance(1000);

        assertThat(listed("web")).containsExactly("a", "b");
    }

    @Test
    void noMarkIsWrittenWhileADowngradeIsPossible() {
        cluster.close();
        servers.clear();
        cluster = new TestCluster(3, ClusterVersion.V4.names());
        start();
        addWeb("a", "b");

        overdue("a");

        assertThat(listed("web")).containsExactly("a", "b");
    }

    @SeedSource(count = 5)
    @ParameterizedTest
    void marksNeverExceedHalfOfThePassingInstances(long seed) {
        Random random = new Random(seed);
        List<String> nodes = List.of("a", "b", "c", "d", "e", "f", "g");
        Set<String> passing = new HashSet<>(nodes);
        nodes.forEach(this::addWeb);
        int marked = 0;
        for (int step = 0; step < 200; step++) {
            String node = nodes.get(random.nextInt(nodes.size()));
            switch (random.nextInt(6)) {
                case 0 -> add(node, "web", passing.remove(node) || !passing.add(node) ? "critical" : "passing");
                case 1 -> recover(node);
                default -> overdue(node);
            }
            advance(100);
            assertThat(2 * listed("web").size()).isGreaterThanOrEqualTo(passing.size());
            marked += passing.size() - listed("web").size();
        }
        assertThat(marked).isPositive();
    }
}
