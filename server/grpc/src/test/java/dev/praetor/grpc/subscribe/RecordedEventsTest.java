package dev.praetor.grpc.subscribe;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.support.Recording;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeCodec;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares our messages with recordings of Consul 1.21.4. */
final class RecordedEventsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "subscribe-first",
                "subscribe-connect",
                "subscribe-txn-batch",
                "subscribe-instance-removed",
                "subscribe-rename",
                "subscribe-check-critical",
                "subscribe-node-address",
                "subscribe-unknown-service",
                "subscribe-other-datacenter",
                "raw-resume-old-index",
                "raw-old-key-field"
            })
    void eventsAreWrittenAsConsulWritesThem(String name) throws IOException {
        for (Recording.Message message : Recording.read(name).messages()) {
            if (!message.fromClient() && !message.end()) {
                assertThat(fields(unframed(event(message.body()))))
                        .as("%s", message.body())
                        .isEqualTo(fields(message.bytes()));
            }
        }
    }

    private static byte[] event(Map<?, ?> body) {
        long index = Recording.number(body, "Index");
        if (body.containsKey("NewSnapshotToFollow")) {
            return EventWriter.newSnapshotToFollow();
        }
        if (body.containsKey("EndOfSnapshot")) {
            return EventWriter.snapshot(index, List.of(), 0);
        }
        if (body.get("EventBatch") instanceof Map<?, ?> batch) {
            return EventWriter.changes(
                    index,
                    ((List<?>) batch.get("Events"))
                            .stream().map(each -> change((Map<?, ?>) each)).toList(),
                    0);
        }
        return EventWriter.changes(index, List.of(change(body)), 0);
    }

    private static Change change(Map<?, ?> event) {
        Map<?, ?> health = (Map<?, ?>) event.get("ServiceHealth");
        return new Change(instance(health.get("CheckServiceNode")), "Deregister".equals(health.get("Op")));
    }

    /** The recorded body uses our JSON field names, except that the indexes are nested in their own object. */
    private static CheckServiceNode instance(Object body) {
        JsonWriter out = new JsonWriter();
        out.any(withoutRaftIndex(body));
        return JsonReader.decode(out.toByteArray(), CheckServiceNodeCodec.INSTANCE, JsonMode.LENIENT);
    }

    private static Object withoutRaftIndex(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(RecordedEventsTest::withoutRaftIndex).toList();
        }
        if (!(value instanceof Map<?, ?> map)) {
            return value;
        }
        Map<Object, Object> plain = new LinkedHashMap<>();
        map.forEach((name, each) -> {
            if (name.equals("RaftIndex")) {
                ((Map<?, ?>) each).forEach(plain::put);
            } else {
                plain.put(name, withoutRaftIndex(each));
            }
        });
        return plain;
    }

    private static byte[] unframed(byte[] framed) {
        return Arrays.copyOfRange(framed, 5, framed.length);
    }

    /** Returns the fields sorted by number at every level, because Consul writes some in a different order. */
    private static String fields(byte[] message) throws IOException {
        return UnknownFieldSet.parseFrom(message).toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"raw-no-subject", "raw-unknown-topic", "raw-topic-service-list-named", "raw-wildcard-health"})
    void invalidSubscriptionIsRejectedWithConsulsMessage(String name) {
        List<Recording.Message> messages = Recording.read(name).messages();
        assertThat(messages).isNotEmpty();
        for (int i = 0; i < messages.size(); i += 2) {
            Status error = Topics.validate(SubscribeRequest.read(messages.get(i).bytes()));
            Map<?, ?> trailers = messages.get(i + 1).body();
            assertThat(error).isNotNull();
            assertThat(error.message()).isEqualTo(trailers.get("grpc-message"));
            assertThat(error.code().number()).hasToString((String) trailers.get("grpc-status"));
        }
    }

    @Test
    void parsesCurrentAndLegacyRequests() {
        SubscribeRequest resumed = request("raw-resume-old-index");
        assertThat(resumed)
                .isEqualTo(new SubscribeRequest(
                        Topics.HEALTH, "cart", "11111111-1111-1111-1111-111111111111", 3, "", false, ""));
        assertThat(request("raw-old-key-field").key()).isEqualTo("cart");
        assertThat(request("subscribe-connect"))
                .isEqualTo(new SubscribeRequest(
                        Topics.CONNECT_HEALTH, "cart", "11111111-1111-1111-1111-111111111111", 0, "dc1", false, ""));
        assertThat(resumed.toString()).doesNotContain("1111");
    }

    private static SubscribeRequest request(String name) {
        return SubscribeRequest.read(Recording.read(name).messages().getFirst().bytes());
    }
}
