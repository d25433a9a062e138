package dev.praetor.grpc.peering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.SeedSource;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;

class EncodedServiceTest {

    @ParameterizedTest
    @SeedSource(count = 3)
    void everyVersionEqualsAFreshEncoding(long seed) {
        Random random = new Random(seed);
        SortedMap<Integer, CheckServiceNode> rows = new TreeMap<>();
        EncodedService encoded = EncodedService.EMPTY;
        for (int round = 0; round < 1_000; round++) {
            for (int edits = random.nextInt(4); edits > 0; edits--) {
                rows.compute(random.nextInt(9), (number, row) -> edit(number, row, random));
            }
            List<CheckServiceNode> instances = List.copyOf(rows.values());

            encoded = encoded.with(instances);

            assertThat(encoded.resource())
                    .as("round %d", round)
                    .isEqualTo(StreamProto.PLAIN_INSTANCES.encode(
                            new StreamProto.Instances(ExportedInstances.ofService(instances))));
        }
    }

    /** Replaces one part of an instance and keeps the other objects, as the state does. */
    private static CheckServiceNode edit(int number, CheckServiceNode row, Random random) {
        Node node = new NodeBuilder()
                .node("n" + number)
                .address("10.0.0." + random.nextInt(200))
                .build();
        NodeService service = new NodeServiceBuilder()
                .kind(random.nextInt(5) == 0 ? "mesh-gateway" : "")
                .id("web")
                .service("web")
                .port(random.nextInt(1_000))
                .build();
        List<HealthCheck> checks = random.ints(random.nextInt(3), 0, 3)
                .mapToObj(status -> new HealthCheckBuilder()
                        .status(List.of("passing", "warning", "critical").get(status))
                        .build())
                .toList();
        if (row == null) {
            return new CheckServiceNode(node, service, checks);
        }
        return switch (random.nextInt(4)) {
            case 0 -> new CheckServiceNode(node, row.service(), row.checks());
            case 1 -> new CheckServiceNode(row.node(), service, row.checks());
            case 2 -> new CheckServiceNode(row.node(), row.service(), checks);
            default -> null;
        };
    }
}
