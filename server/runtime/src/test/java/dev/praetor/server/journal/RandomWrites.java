package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Random writes to a small set of keys, nodes, services, checks and config entries. Names vary in case. */
record RandomWrites(Random random) {

    static final List<String> KEYS = List.of("a", "a/1", "a/2", "a/\0", "a/\1", "b/x/1", "B/x/2", "c");
    static final List<String> NODES = List.of("n1", "N2", "n3");
    static final List<String> SERVICES = List.of("web", "Web", "db", "web2");

    private static final WriteRequest NO_TOKEN = new WriteRequest("");

    void applyOne(JournalFixture fixture) {
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> fixture.put(pick(KEYS), "v" + random.nextInt(3));
            case 3 -> fixture.key(random.nextBoolean() ? "delete" : "delete-tree", pick(KEYS), "");
            case 4 ->
                fixture.apply(
                        MessageType.TXN,
                        new TxnRequest("", List.of(keyOperation(), keyOperation(), keyOperation()), NO_TOKEN));
            case 5, 6, 7, 8 -> fixture.apply(MessageType.REGISTER, registration());
            case 9 -> fixture.apply(MessageType.DEREGISTER, deregistration());
            default -> fixture.apply(MessageType.CONFIG_ENTRY, entryWrite());
        }
    }

    private TxnOp keyOperation() {
        DirEntry entry = new DirEntryBuilder()
                .key(Bytes.of(pick(KEYS)))
                .value(Bytes.of("v" + random.nextInt(3)))
                .flags(random.nextInt(2))
                .build();
        return new TxnOp(new TxnKVOp(random.nextInt(3) == 0 ? "delete" : "set", entry), null, null, null, null);
    }

    /** A node ID that moves to another name renames the node, and a service ID may get another service name. */
    private RegisterRequest registration() {
        String node = pick(NODES);
        String serviceId = "s" + random.nextInt(2);
        NodeService service = random.nextInt(4) == 0
                ? null
                : new NodeServiceBuilder()
                        .id(serviceId)
                        .service(pick(SERVICES))
                        .tags(List.of("t" + random.nextInt(2)))
                        .port(random.nextInt(2))
                        .build();
        HealthCheck check = new HealthCheckBuilder()
                .node(node)
                .checkId("c" + random.nextInt(3))
                .serviceId(service == null || random.nextInt(3) == 0 ? "" : serviceId)
                .status(pick(List.of("passing", "warning", "critical")))
                .build();
        return new RegisterRequestBuilder()
                .id(random.nextInt(8) == 0 ? "11111111-2222-3333-4444-555555555555" : "")
                .node(node)
                .address("10.0.0." + random.nextInt(2))
                .nodeMeta(Map.of("rack", "r" + random.nextInt(2)))
                .service(service)
                .checks(random.nextBoolean() ? List.of(check) : null)
                .build();
    }

    private DeregisterRequest deregistration() {
        int target = random.nextInt(5);
        return new DeregisterRequest(
                "",
                pick(NODES),
                target < 2 ? "s" + target : "",
                target == 2 || target == 3 ? "c" + target % 3 : "",
                "",
                NO_TOKEN);
    }

    private ConfigEntryRequest entryWrite() {
        ConfigEntry entry = new ServiceConfigEntryBuilder()
                .kind(ServiceConfigEntry.KIND)
                .name(pick(SERVICES))
                .protocol("p" + random.nextInt(1 << 20))
                .build();
        return new ConfigEntryRequest(
                "", random.nextInt(3) == 0 ? ConfigEntryRequest.DELETE : ConfigEntryRequest.UPSERT, entry, NO_TOKEN);
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
