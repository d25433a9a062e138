package dev.praetor.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.build.LiveHeap;
import dev.praetor.grpc.catalog.CatalogProto;
import dev.praetor.grpc.subscribe.MaterializedInstances;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeCodec;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class InstancePoolTest {

    private static final int INSTANCES = 4000;

    private final HeapPool memory = HeapPool.of(HeapShare.FOLLOWED_SERVICES, 1L << 30);
    private final InstancePool pool = new InstancePool(memory);

    private static CheckServiceNode decode(String json) {
        return JsonReader.decode(
                json.getBytes(StandardCharsets.UTF_8), CheckServiceNodeCodec.INSTANCE, JsonMode.LENIENT);
    }

    private static CheckServiceNode instance(String node, String id, String status) {
        return decode("""
            {"Node": {"ID": "11111111-2222-3333-4444-%1$s", "Node": "%1$s", "Address": "%1$s", "Datacenter": "dc1",
                      "TaggedAddresses": {"lan": "%1$s", "lan_ipv4": "%1$s", "wan": "%1$s", "wan_ipv4": "%1$s"},
                      "Meta": {"zone": "a"}},
             "Service": {"ID": "%2$s", "Service": "web", "Tags": ["http"], "Meta": {"version": "1"}},
             "Checks": [{"Node": "%1$s", "CheckID": "alive", "Name": "Node", "Status": "passing", "Output": "reachable"},
                        {"Node": "%1$s", "CheckID": "c", "ServiceID": "%2$s", "Status": "%3$s", "Output": "%1$s is up"}]}
            """.formatted(node, id, status));
    }

    /** Returns what a view keeps of a snapshot. */
    private List<Object> view(int size) {
        MaterializedInstances view = new MaterializedInstances(pool);
        for (int number = 0; number < size; number++) {
            byte[] instance =
                    CatalogProto.CHECK_SERVICE_NODE.encode(instance("host-" + number, "web-" + number, "passing"));
            view.apply(new MessageWriter()
                    .message(10, instance, (change, bytes) -> change.bytes(2, bytes))
                    .toByteArray());
        }
        return List.of(view, view.instances());
    }

    @Test
    @Tag("slow")
    void chargesWhatTheViewsRetain() throws Exception {
        List<Object> views = new ArrayList<>(view(1));
        long retained = LiveHeap.growthPerItem(INSTANCES, () -> views.add(view(INSTANCES)))
                .bytes();
        long first = memory.reserved();
        assertThat(first / INSTANCES).isBetween(retained * 9 / 10, retained * 3 / 2);
        assertThat(first).isLessThan(HeapShare.FOLLOWED_SERVICES.bytesOf(128L << 20) / 2);

        long forAnotherToken = LiveHeap.growthPerItem(INSTANCES, () -> views.add(view(INSTANCES)))
                .bytes();
        assertThat(forAnotherToken).isLessThan(retained / 10);
        assertThat(memory.reserved() - first).isLessThan(first / 10);
        assertThat(views).hasSize(4);
    }

    @Test
    void aCheckUpdateSharesTheNodeAndTheService() {
        CheckServiceNode before = pool.retain(instance("n", "web-1", "passing"));
        CheckServiceNode after = pool.retain(instance("n", "web-1", "critical"));

        assertThat(after).isEqualTo(instance("n", "web-1", "critical"));
        assertThat(after.node()).isSameAs(before.node());
        assertThat(after.service()).isSameAs(before.service());
    }

    @Test
    void instancesShareTheFieldsInWhichTheyAgree() {
        CheckServiceNode first = pool.retain(instance("n", "web-1", "passing"));
        CheckServiceNode second = pool.retain(instance("n", "web-2", "passing"));

        assertThat(second).isEqualTo(instance("n", "web-2", "passing"));
        assertThat(second.service().tags()).isSameAs(first.service().tags());
        assertThat(second.service().meta()).isSameAs(first.service().meta());
    }

    /** "Aa" and "BB" have the same hash code, and so do null and an empty map. */
    @Test
    void keepsDifferentPartsWithTheSameHashApart() {
        List<CheckServiceNode> instances = List.of(
                instance("Aa", "Aa", "passing"),
                instance("BB", "BB", "passing"),
                decode("{\"Node\": {\"Meta\": {}}, \"Service\": {\"Meta\": {}}, \"Checks\": []}"),
                decode("{\"Node\": {}, \"Service\": {}}"),
                decode("{}"));

        List<CheckServiceNode> kept = instances.stream().map(pool::retain).toList();
        List<CheckServiceNode> again = instances.stream().map(pool::retain).toList();
        assertThat(kept).isEqualTo(instances).isEqualTo(again);

        kept.forEach(pool::release);
        assertThat(memory.reserved()).isPositive();
        again.forEach(pool::release);
        assertThat(memory.reserved()).isZero();
    }
}
