package dev.praetor.server.endpoint.coordinate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.SeedSource;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.catalog.IndexedNodes;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.coordinate.CoordinateUpdateRequest;
import dev.praetor.model.coordinate.Coordinates;
import dev.praetor.model.coordinate.IndexedCoordinates;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatAgentsUpdate;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QuerySource;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.CoordinateMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Nothing;
import dev.praetor.server.TestServer;
import dev.praetor.state.command.Command;
import dev.praetor.state.heartbeat.HeartbeatStateModule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** semantics.md section 7. The expected orders were observed on Consul. */
class CoordinateTest {

    private static final Duration PERIOD = Duration.ofSeconds(5);

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private static Coord at(double position) {
        return new Coord(List.of(position, 0.0, 0.0, 0.0, 0.0, 0.0, 0.0, 0.0), 1, 0, 0);
    }

    private void register(String... nodes) {
        for (String node : nodes) {
            server.call(
                    CatalogMethods.REGISTER,
                    new RegisterRequestBuilder()
                            .datacenter(TestServer.DATACENTER)
                            .node(node)
                            .address("10.0.0.1")
                            .service(new NodeServiceBuilder().service("web").build())
                            .build());
        }
    }

    private static CoordinateUpdateRequest update(String node, String segment, Coord coord) {
        return new CoordinateUpdateRequest("", node, segment, coord, TestServer.NO_TOKEN);
    }

    private void report(String node, String segment, double position) {
        server.call(CoordinateMethods.UPDATE, update(node, segment, at(position)));
    }

    private IndexedCoordinates all(QueryOptions options) {
        return server.call(CoordinateMethods.LIST_NODES, request("", options));
    }

    private List<String> storedNodes() {
        return Objects.requireNonNull(all(TestServer.DEFAULT).coordinates()).stream()
                .map(Coordinate::node)
                .toList();
    }

    private static DCSpecificRequest request(String near, QueryOptions options) {
        return new DCSpecificRequest("", null, source(near), "", options);
    }

    private static QuerySource source(String near) {
        return new QuerySource(TestServer.DATACENTER, "", near, "", false, "");
    }

    private List<String> near(String node) {
        IndexedNodes response = server.call(CatalogMethods.LIST_NODES, request(node, TestServer.DEFAULT));
        return Objects.requireNonNull(response.nodes()).stream()
                .map(Node::node)
                .filter(name -> !name.equals(TestServer.NODE))
                .toList();
    }

    @Test
    void updatesAppearAfterTheBatchPeriod() {
        register("a");
        report("a", "", 1);
        report("a", "", 2);
        assertThat(storedNodes()).isEmpty();

        server.advance(PERIOD);

        assertThat(all(TestServer.DEFAULT).coordinates()).containsExactly(new Coordinate("a", "", "", at(2)));
        assertThat(server.call(CoordinateMethods.NODE, new NodeSpecificRequest("", "A", "", false, TestServer.DEFAULT))
                        .coordinates())
                .hasSize(1);
    }

    @Test
    void ignoresTheStoredCoordinateOfAnAgentThatNoLongerGossips() {
        register("a", "b", "c");
        report("a", "", 9);
        report("b", "", 1);
        report("c", "", 0);
        server.advance(PERIOD);
        assertThat(near("c")).containsExactly("c", "b", "a");

        AgentDetails agent = new AgentDetails("b", "", "10.0.0.1", "", "", "", Duration.ZERO);
        HeartbeatAgentsUpdate rows =
                new HeartbeatAgentsUpdate(List.of(new HeartbeatAgent(agent, HeartbeatAgent.ALIVE, 0, 0)));
        server.node
                .consensus()
                .apply(new Command(HeartbeatStateModule.UPDATE, rows), Consensus.ANY_TERM)
                .whenDone(_ -> {});

        assertThat(near("c")).containsExactly("c", "a", "b");
        assertThat(near("b")).containsExactly("b", "a", "c");
        assertThat(storedNodes()).containsExactly("a", "c");
    }

    @Test
    void skipsUnchangedCoordinates() {
        register("a");
        report("a", "", 1);
        server.advance(PERIOD);
        long applied = server.node.consensus().snapshot().index();

        report("a", "", 1);
        server.advance(PERIOD);

        assertThat(server.node.consensus().snapshot().index()).isEqualTo(applied);
    }

    @Test
    void revertingCancelsAPendingUpdate() {
        register("a");
        report("a", "", 1);
        server.advance(PERIOD);

        report("a", "", 2);
        report("a", "", 1);
        server.advance(PERIOD);

        assertThat(all(TestServer.DEFAULT).coordinates()).containsExactly(new Coordinate("a", "", "", at(1)));
    }

    @Test
    void batchesUpdatesAndDropsTheExcess() {
        String[] nodes = new String[700];
        for (int number = 0; number < nodes.length; number++) {
            nodes[number] = "n%03d".formatted(number);
        }
        register(nodes);
        // Wait until the leader has written its datacenter's federation state.
        server.advance(Duration.ofSeconds(5));
        long applied = server.node.consensus().snapshot().index();
        for (String node : nodes) {
            report(node, "", 1);
        }

        server.advance(PERIOD);

        assertThat(storedNodes()).hasSize(640);
        assertThat(server.node.consensus().snapshot().index()).isEqualTo(applied + 5);
    }

    @Test
    void rejectsInvalidCoordinates() {
        assertThat(server.rejection(CoordinateMethods.UPDATE, update("a", "", new Coord(List.of(1.0), 0, 0, 0))))
                .isEqualTo("incompatible coordinate");
        assertThat(server.rejection(
                        CoordinateMethods.UPDATE, new CoordinateUpdateRequest("", "a", "", null, TestServer.NO_TOKEN)))
                .isEqualTo("incompatible coordinate");
    }

    @Test
    void changeWakesBlockingQueries() {
        register("a");
        report("a", "", 1);
        server.advance(PERIOD);
        long index = all(TestServer.DEFAULT).meta().index();
        TestServer.Call<IndexedCoordinates> waiting =
                server.start(CoordinateMethods.LIST_NODES, request("", TestServer.blocking(index)));
        report("a", "", 1);
        server.advance(PERIOD);
        assertThat(waiting.isDone()).isFalse();

        report("a", "", 2);
        server.advance(PERIOD);

        assertThat(waiting.value().meta().index()).isGreaterThan(index);
    }

    @Test
    void sortsByDistanceWithUnknownNodesLast() {
        register("a", "b", "c", "d", "e");
        report("e", "", 0);
        report("d", "", 1);
        report("b", "", 2);
        server.advance(PERIOD);

        assertThat(near("")).containsExactly("a", "b", "c", "d", "e");
        assertThat(near("e")).containsExactly("e", "d", "b", "a", "c");
        assertThat(near("B")).containsExactly("b", "d", "e", "a", "c");
        assertThat(near("a")).containsExactly("a", "b", "c", "d", "e");
        assertThat(near("nobody")).containsExactly("a", "b", "c", "d", "e");
    }

    @Test
    void ignoresASourceInAnotherDatacenter() {
        register("a", "b");
        report("b", "", 0);
        server.advance(PERIOD);
        QuerySource remoteSource = new QuerySource("dc2", "", "b", "", false, "");

        IndexedNodes response = server.call(
                CatalogMethods.LIST_NODES, new DCSpecificRequest("", null, remoteSource, "", TestServer.DEFAULT));

        assertThat(Objects.requireNonNull(response.nodes()).getFirst().node()).isEqualTo("a");
    }

    @Test
    void sortsServiceInstances() {
        register("a", "b", "c");
        report("c", "", 0);
        report("b", "", 1);
        server.advance(PERIOD);

        List<CheckServiceNode> instances = server.call(
                        HealthMethods.SERVICE_NODES,
                        new ServiceSpecificRequestBuilder()
                                .serviceName("web")
                                .source(source("c"))
                                .build())
                .nodes();

        assertThat(Objects.requireNonNull(instances))
                .extracting(instance -> Objects.requireNonNull(instance.node()).node())
                .containsExactly("c", "b", "a");
    }

    /** Nodes are compared within the network segment that they share. */
    @Test
    void disjointSegmentsAreInfinitelyFar() {
        register("b1", "b2", "s1", "s2", "s3", "s4");
        report("b1", "", 0);
        report("b1", "alpha", 1);
        report("b2", "", 2);
        report("b2", "alpha", 1.1);
        report("s1", "alpha", 1.2);
        report("s2", "alpha", 5);
        report("s3", "beta", 0.1);
        report("s4", "", 0.3);
        server.advance(PERIOD);

        assertThat(near("b1")).containsExactly("b1", "s1", "s4", "b2", "s2", "s3");
        assertThat(near("b2")).containsExactly("b2", "s1", "s4", "b1", "s2", "s3");
        assertThat(near("s1")).containsExactly("s1", "b2", "b1", "s2", "s3", "s4");
        assertThat(near("s3")).containsExactly("s3", "b1", "b2", "s1", "s2", "s4");
        assertThat(near("s4")).containsExactly("s4", "b1", "b2", "s1", "s2", "s3");
    }

    @ParameterizedTest
    @SeedSource(count = 3)
    void matchesAReferenceSort(long seed) {
        Random random = new Random(seed);
        List<String> names = new ArrayList<>();
        Map<String, Coord> positions = new HashMap<>();
        for (int number = 0; number < 60; number++) {
            String name = "n%02d".formatted(number);
            names.add(name);
            register(name);
            if (random.nextInt(4) > 0) {
                Coord position = at(random.nextInt(12));
                positions.put(name, position);
                server.call(CoordinateMethods.UPDATE, update(name, "", position));
            }
        }
        server.advance(PERIOD);
        for (String from : names) {
            List<String> expected = new ArrayList<>(names);
            if (positions.containsKey(from)) {
                expected.sort(Comparator.comparingDouble(
                        name -> Coordinates.distance(positions.get(from), positions.get(name))));
            }
            assertThat(near(from)).as("seed %d from %s", seed, from).isEqualTo(expected);
        }
    }

    @Test
    void singleServerIsAtTheOrigin() {
        assertThat(server.call(CoordinateMethods.LIST_DATACENTERS, Nothing.INSTANCE))
                .singleElement()
                .satisfies(map -> {
                    assertThat(map.datacenter()).isEqualTo(TestServer.DATACENTER);
                    assertThat(map.areaId()).isEqualTo("wan");
                    assertThat(map.coordinates())
                            .containsExactly(new Coordinate(TestServer.NODE, "", "", Coordinates.origin()));
                });
    }
}
