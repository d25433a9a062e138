package dev.praetor.grpc.peering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.SeedSource;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.peering.ImportedChanges;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringBuilder;
import dev.praetor.model.peering.PeeringSync;
import dev.praetor.model.peering.PeeringWrite;
import dev.praetor.state.Applied;
import dev.praetor.state.catalog.GetNodeInfo;
import dev.praetor.state.catalog.ImportedCatalog;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.command.Command;
import dev.praetor.state.interest.InterestIndex;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.peering.PeeringStateModule;
import dev.praetor.state.table.Scope;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Tests the log entries that hold only the changed instances of an imported service. */
class InstanceChangesTest {

    private static final Peering PEERING =
            new PeeringBuilder().id("1").name("east").build();
    private static final Scope EAST = Scope.ofPeer("east");

    private final Server server = new Server();
    private final Importer importer = new Importer(PEERING, server.machine.snapshot());

    private static final class Server {
        final StateMachine machine = new StateMachine();
        long index = 1;

        Server() {
            machine.apply(
                    index,
                    new Command(PeeringStateModule.WRITE, new PeeringWrite(PeeringWrite.GENERATE, PEERING, "secret")));
        }

        /** A skipped resource also takes an index, so that two servers stay comparable. */
        Applied apply(Command command) {
            index++;
            if (command == null) {
                return null;
            }
            Applied applied = machine.apply(index, command);
            assertThat(applied.result() instanceof ApplyError)
                    .as("%s", applied.result())
                    .isFalse();
            return applied;
        }

        List<CheckServiceNode> imported() {
            return new ListCheckServiceNodes(EAST, "web", false)
                    .run(machine.snapshot())
                    .value();
        }
    }

    private static CheckServiceNode instance(String node, String id, String status) {
        return new CheckServiceNode(
                new NodeBuilder().node(node).address("10.0.0.1").build(),
                new NodeServiceBuilder().id(id).service("web").build(),
                List.of(new HealthCheckBuilder().checkId("up").status(status).build()));
    }

    private static List<CheckServiceNode> passing(int count) {
        return new ArrayList<>(IntStream.range(0, count)
                .mapToObj(node -> instance("n" + node, "web", "passing"))
                .toList());
    }

    private static byte[] encode(List<CheckServiceNode> instances) {
        return StreamProto.INSTANCES.encode(new StreamProto.Instances(instances));
    }

    private static StreamProto.Update update(String url, byte[] resource) {
        return new StreamProto.Update("1", url, "web", new StreamProto.Any(url, resource), StreamProto.UPSERT);
    }

    private Command receive(List<CheckServiceNode> instances) {
        return importer.command(update(StreamProto.SERVICE_URL, encode(instances)), server.machine.snapshot(), true);
    }

    /** The importer starts to remember a service with its second version. */
    private List<CheckServiceNode> remembered(int count) {
        List<CheckServiceNode> instances = passing(count);
        server.apply(receive(instances));
        assertThat(receive(instances)).isNull();
        return instances;
    }

    private static PeeringSync body(Command command) {
        return (PeeringSync) command.request();
    }

    @Test
    void aFlapWritesOneInstanceAndWakesOnlyItsNode() {
        List<CheckServiceNode> instances = remembered(1_000);
        InterestIndex<String> watchers = new InterestIndex<>();
        for (String node : List.of("n6", "n7", "n8")) {
            watchers.add(new GetNodeInfo(EAST, node).interest(), node);
        }
        watchers.add(new ListCheckServiceNodes(EAST, "web", false).interest(), "web");

        instances.set(7, instance("n7", "web", "critical"));
        Command command = receive(instances);

        assertThat(body(command).service()).isNull();
        assertThat(body(command).changes().updated())
                .extracting(each -> each.node().node())
                .containsExactly("n7");
        assertThat(watchers.touchedBy(server.apply(command).changes())).containsExactlyInAnyOrder("n7", "web");

        instances.remove(8);
        assertThat(watchers.touchedBy(server.apply(receive(instances)).changes()))
                .contains("n8", "web")
                .doesNotContain("n6");
    }

    @Test
    void anInvalidInstanceDoesNotHoldBackTheChangesOfOthers() {
        List<CheckServiceNode> instances = remembered(5);
        instances.set(0, instance("n0", "web", "critical"));
        List<CheckServiceNode> invalid = new ArrayList<>(instances);
        invalid.add(instance("", "web", "passing"));
        server.apply(receive(invalid));
        assertThat(importer.omitted()).contains("needs a node");

        assertThat(receive(instances)).isNull();

        assertThat(importer.omitted()).isEmpty();
        assertThat(server.imported().getFirst().checks().getFirst().status()).isEqualTo("critical");
    }

    /** The oracle gets a new importer for each resource, so it always writes the whole service. */
    @ParameterizedTest
    @SeedSource(count = 4)
    void changesProduceTheSameRowsAndIndexesAsWholeServices(long seed) {
        record Pending(Command command, List<CheckServiceNode> expected) {}
        Random random = new Random(seed);
        Server oracle = new Server();
        Queue<Pending> log = new ArrayDeque<>();
        List<CheckServiceNode> instances = passing(6);
        int partialWrites = 0;
        for (int round = 0; round < 500; round++) {
            edit(instances, random);
            List<StreamProto.Update> updates = new ArrayList<>();
            if (random.nextInt(25) == 0) {
                updates.add(list("db"));
                updates.add(list("web"));
            }
            updates.add(update(StreamProto.SERVICE_URL, encode(random.nextInt(25) == 0 ? List.of() : instances)));
            for (StreamProto.Update update : updates) {
                oracle.apply(new Importer(PEERING, oracle.machine.snapshot())
                        .command(update, oracle.machine.snapshot(), true));
                Command command = importer.command(update, server.machine.snapshot(), log.isEmpty());
                partialWrites += command != null && body(command).changes() != null ? 1 : 0;
                log.add(new Pending(command, oracle.imported()));
            }
            while (!log.isEmpty() && random.nextInt(4) != 0) {
                Pending next = log.remove();
                server.apply(next.command());
                assertThat(server.imported()).as("round %d", round).isEqualTo(next.expected());
            }
        }
        assertThat(partialWrites).isGreaterThan(100);
    }

    private static StreamProto.Update list(String name) {
        return update(
                StreamProto.LIST_URL, StreamProto.SERVICE_LIST.encode(new StreamProto.ServiceList(List.of(name))));
    }

    /** The few names produce duplicates, also in another letter case. */
    private static void edit(List<CheckServiceNode> instances, Random random) {
        for (int edits = random.nextInt(3); edits > 0; edits--) {
            if (instances.size() > random.nextInt(16)) {
                instances.remove(random.nextInt(instances.size()));
            }
            if (random.nextInt(3) != 0) {
                instances.add(
                        random.nextInt(instances.size() + 1),
                        instance(
                                (random.nextInt(5) == 0 ? "N" : "n") + random.nextInt(8),
                                random.nextBoolean() ? "web" : "Web-2",
                                random.nextBoolean() ? "passing" : "critical"));
            }
        }
        if (random.nextInt(10) == 0) {
            Collections.shuffle(instances, random);
        }
    }

    @Test
    void changesThatDoNotFitTheStoredServiceAreRejected() {
        List<CheckServiceNode> instances = remembered(1);
        List<CheckServiceNode> stored = server.imported();
        List<CheckServiceNode> incomplete = List.of(new CheckServiceNode(null, null, null));

        for (ImportedChanges changes : List.of(
                new ImportedChanges("db", instances, null),
                new ImportedChanges("web", null, instances),
                new ImportedChanges("web", incomplete, null),
                new ImportedChanges("web", null, incomplete))) {
            Command command = new Command(PeeringStateModule.SYNC, PeeringSync.ofChanges("1", changes));
            assertThat(server.machine.apply(++server.index, command).result()).isInstanceOf(ApplyError.class);
        }

        assertThat(server.imported()).isEqualTo(stored);
        assertThat(ImportedCatalog.services(server.machine.snapshot())).hasSize(1);
    }

    @Test
    void rememberedServicesAreBoundedInBytes() {
        ReceivedService small = ImportRules.service("web", encode(passing(2)), null, Long.MAX_VALUE);
        RecentServices recent = new RecentServices(2 * small.retainedBytes());

        List.of("a", "b", "a", "c").forEach(key -> recent.put(key, small));
        assertThat(List.of("a", "b", "c"))
                .filteredOn(key -> recent.get(key) != null)
                .containsExactly("a", "c");

        recent.put("c", ImportRules.service("web", encode(passing(5)), null, Long.MAX_VALUE));
        assertThat(List.of("a", "b", "c"))
                .filteredOn(key -> recent.get(key) != null)
                .containsExactly("a");
    }

    @Test
    void anOversizedInstanceIsMissingButFreezesNoOther() {
        remembered(2);
        CheckServiceNode large = instance("n2", "x".repeat(200_000), "passing");

        server.apply(receive(List.of(large, instance("n0", "web", "critical"))));

        assertThat(importer.omitted()).contains("an instance exceeds the limit");
        assertThat(server.imported())
                .extracting(found ->
                        found.node().node() + " " + found.checks().getFirst().status())
                .containsExactly("n0 critical");
    }

    @Test
    void aServiceBeyondThePeersLimitKeepsTheInstancesThatFit() {
        long room = ImportRules.service("web", encode(passing(2)), null, Long.MAX_VALUE)
                .bytes();

        ReceivedService received = ImportRules.service("web", encode(passing(5)), null, room);

        assertThat(received.instances()).hasSize(2);
        assertThat(received.omitted()).contains("bytes per peer");
    }
}
