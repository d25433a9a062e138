package dev.praetor.interop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.TestAgent;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores snapshots from Consul 1.21.4 and 1.10.11 and checks that all implemented endpoints respond as Consul did.
 */
@Tag("slow")
final class ConsulSnapshotsTest {

    /** Praetor derives these rows, so their indexes differ from Consul's. */
    private static final String GATEWAY_SERVICES = "/v1/catalog/gateway-services/";

    private static final String VIRTUAL_IP = "consul-virtual";

    @TempDir
    private Path directory;

    @Test
    void devAgentMatchesConsul() {
        try (TestAgent agent = TestAgent.dev(directory, Snapshots.WITHOUT_PEERING)) {
            assertRespondsAsRecorded(agent);
        }
    }

    @Test
    void durableServerMatchesConsulAcrossAKill() {
        try (TestAgent agent = TestAgent.durable(directory, Snapshots.WITHOUT_PEERING)) {
            assertRespondsAsRecorded(agent);
            agent.kill();
        }
        try (TestAgent restarted = TestAgent.durable(directory, Snapshots.WITHOUT_PEERING)) {
            assertThat(restarted.get("/v1/kv/?keys").body()).contains("app/plain");
            compare(
                    restarted,
                    expectedOf1214(),
                    List.of("/v1/kv/?recurse", "/v1/session/list", "/v1/coordinate/nodes"));
        }
    }

    private static void assertRespondsAsRecorded(TestAgent agent) {
        Map<String, @Nullable Object> old = Snapshots.responses("full-1.10.11.restored-by-1.21.4.json");
        restore(agent, "full-1.10.11.snap");
        // Unlike Consul, Praetor gives virtual IPs to the instances in a snapshot that predates them.
        await().until(() -> agent.get("/v1/catalog/service/native").body().contains(VIRTUAL_IP));
        assertThat(compare(agent, old, new ArrayList<>(old.keySet()), ConsulSnapshotsTest::withoutVirtualIps))
                .isGreaterThanOrEqualTo(25);
        Map<String, @Nullable Object> expected = expectedOf1214();
        restore(agent, "full-1.21.4.snap");
        assertThat(compare(agent, expected, new ArrayList<>(expected.keySet()))).isGreaterThanOrEqualTo(32);
    }

    /**
     * Returns the responses recorded before the save, adjusted for the changes that a restore also causes in Consul.
     */
    private static Map<String, @Nullable Object> expectedOf1214() {
        Map<String, @Nullable Object> expected = Snapshots.responses("full-1.21.4.expected.json");
        Map<String, @Nullable Object> changed = Snapshots.responses("full-1.21.4.differs-after-restore.json");
        // Consul drops manual virtual IPs in a restore, but Praetor keeps them.
        changed.keySet().removeIf(path -> path.startsWith("/v1/discovery-chain/"));
        expected.putAll(changed);
        // The leader republishes its datacenter's gateways, because Consul's snapshots omit node locality.
        expected.remove("/v1/internal/federation-states");
        return expected;
    }

    private static void restore(TestAgent agent, String archive) {
        Snapshots.Response response = Snapshots.restore(agent.url(), Snapshots.recorded(archive));
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        assertThat(response.body()).isEmpty();
        awaitOwnNode(agent);
    }

    static void awaitOwnNode(TestAgent agent) {
        await().until(() -> agent.get("/v1/catalog/nodes").body().contains("\"interop\""));
    }

    /** Praetor's agent registers its node right after a restore, whereas Consul's waits for its periodic sync. */
    static @Nullable Object withoutOwnNode(@Nullable Object json) {
        if (json instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> fields = new LinkedHashMap<>(map);
            fields.replaceAll((key, value) -> key.equals("Nodes") && value instanceof BigDecimal count
                    ? count.subtract(BigDecimal.ONE)
                    : withoutOwnNode(value));
            return fields;
        }
        return json instanceof List<?> rows
                ? rows.stream()
                        .filter(row -> !(row instanceof Map<?, ?> fields && "interop".equals(fields.get("Node"))))
                        .toList()
                : json;
    }

    /** Replaces each {@code ModifyIndex} that is the restore's with the expected one, because Consul keeps those. */
    static @Nullable Object withSavedIndexes(@Nullable Object found, @Nullable Object expected, long restore) {
        if (found instanceof Map<?, ?> map && expected instanceof Map<?, ?> other) {
            Map<Object, @Nullable Object> fields = new LinkedHashMap<>(map);
            fields.replaceAll((key, value) ->
                    key.equals("ModifyIndex") && value instanceof BigDecimal index && index.longValue() == restore
                            ? other.get(key)
                            : withSavedIndexes(value, other.get(key), restore));
            return fields;
        }
        return found instanceof List<?> rows && expected instanceof List<?> others && rows.size() == others.size()
                ? IntStream.range(0, rows.size())
                        .mapToObj(at -> withSavedIndexes(rows.get(at), others.get(at), restore))
                        .toList()
                : found;
    }

    /** Removes the virtual IPs, and the modify indexes that their assignment raises. */
    static @Nullable Object withoutVirtualIps(@Nullable Object json) {
        if (json instanceof List<?> list) {
            List<@Nullable Object> items = new ArrayList<>();
            list.forEach(item -> items.add(withoutVirtualIps(item)));
            return items;
        }
        if (!(json instanceof Map<?, ?> map)) {
            return json;
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        map.forEach((key, value) -> fields.put(String.valueOf(key), withoutVirtualIps(value)));
        fields.keySet().removeIf(key -> key.startsWith(VIRTUAL_IP + ":"));
        fields.keySet().removeAll(List.of(VIRTUAL_IP, "AutoVirtualIPs", "ManualVirtualIPs"));
        if (fields.containsKey("Connect") || fields.containsKey("ServiceConnect")) {
            fields.remove("ModifyIndex");
            fields.remove("TaggedAddresses", Map.of());
            fields.remove("ServiceTaggedAddresses", Map.of());
        }
        if (fields.containsKey("MeshGateways")) {
            // The leader republishes its gateways on a timer, so that may or may not have happened yet.
            fields.keySet().removeAll(List.of("ModifyIndex", "PrimaryModifyIndex", "UpdatedAt"));
        }
        return fields;
    }

    /** Compares the paths that the agent serves and returns how many were compared. */
    private static int compare(TestAgent agent, Map<String, @Nullable Object> expected, List<String> paths) {
        return compare(agent, expected, paths, json -> json);
    }

    private static int compare(
            TestAgent agent,
            Map<String, @Nullable Object> expected,
            List<String> paths,
            UnaryOperator<@Nullable Object> normalize) {
        int compared = 0;
        long restore = Snapshots.modifyIndex(agent.url(), "?recurse");
        for (String path : paths) {
            Snapshots.Response response = Snapshots.get(agent.url(), path);
            if (response.status() != 200 || path.startsWith(GATEWAY_SERVICES)) {
                continue;
            }
            Object found = withoutOwnNode(Snapshots.normalize(path, normalize.apply(Snapshots.json(response.body()))));
            Object recorded = Snapshots.normalize(path, normalize.apply(expected.get(path)));
            assertThat(withSavedIndexes(found, recorded, restore)).as(path).isEqualTo(recorded);
            compared++;
        }
        return compared;
    }
}
