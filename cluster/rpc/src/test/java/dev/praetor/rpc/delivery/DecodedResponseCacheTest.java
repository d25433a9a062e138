package dev.praetor.rpc.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.IndexedServices;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.StatusMethods;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A response that keeps arriving is no longer decoded and encoded. */
class DecodedResponseCacheTest {

    /** More than the tests of the size limits cause. */
    private static final int MAX_MISSES = 10_000;

    private final DecodedResponseCache replies = new DecodedResponseCache(MAX_MISSES);

    private static byte[] body(String service, long index) {
        QueryMeta meta = new QueryMeta(index, Duration.ZERO, true, "", false, 0, false);
        return CallBodies.encode(
                new IndexedServices(Map.of(service, List.of("v1")), meta), CatalogMethods.LIST_SERVICES.replyCodec());
    }

    private RpcResponse<IndexedServices> read(String service, long index) {
        return replies.read(CatalogMethods.LIST_SERVICES, body(service, index));
    }

    private RpcResponse<IndexedServices> readUntilStored(String service, long index) {
        for (int arrivals = 1; arrivals < DecodedResponseCache.POPULAR_ARRIVALS; arrivals++) {
            read(service, index);
        }
        return read(service, index);
    }

    @Test
    void doesNotStoreARareResponse() {
        RpcResponse<IndexedServices> previous = read("web", 7);
        for (int arrivals = 1; arrivals < DecodedResponseCache.POPULAR_ARRIVALS; arrivals++) {
            RpcResponse<IndexedServices> next = read("web", 7);
            assertThat(next).isNotSameAs(previous);
            assertThat(next.value()).isEqualTo(previous.value());
            previous = next;
        }
    }

    @Test
    void identicalBytesShareResponseAndEncodings() {
        RpcResponse<IndexedServices> first = readUntilStored("web", 7);
        byte[] json = first.encodings().get("json", () -> new byte[] {1});
        RpcResponse<IndexedServices> second = read("web", 7);
        assertThat(second).isSameAs(first);
        assertThat(second.encodings().get("json", () -> new byte[] {2})).isSameAs(json);
    }

    @Test
    void differentBytesAreDecodedSeparately() {
        readUntilStored("web", 7);
        assertThat(read("web", 8).value().meta().index()).isEqualTo(8);
        assertThat(read("api", 7).value().services()).isEqualTo(Map.of("api", List.of("v1")));
    }

    @Test
    void evictsOldResponses() {
        RpcResponse<IndexedServices> first = readUntilStored("web", 7);
        for (int number = 0; number < 100; number++) {
            readUntilStored("x".repeat(100_000) + number, 7);
        }
        RpcResponse<IndexedServices> again = read("web", 7);
        assertThat(again).isNotSameAs(first);
        assertThat(again.value()).isEqualTo(first.value());
    }

    @Test
    void boundsTheNumberOfSmallResponses() {
        RpcResponse<IndexedServices> first = readUntilStored("web", 1);
        for (int number = 0; number < DecodedResponseCache.MAX_RESPONSES; number++) {
            readUntilStored("web", 2 + number);
        }
        assertThat(read("web", 1)).isNotSameAs(first);
    }

    @Test
    void dropsResponsesThatNoLongerArrive() {
        RpcResponse<IndexedServices> outdated = readUntilStored("web", 1);
        for (int number = 0; number < MAX_MISSES; number++) {
            read("web", 2 + number);
        }

        assertThat(read("web", 1)).isNotSameAs(outdated);
    }

    @Test
    void cachesOnlyCatalogResponses() {
        byte[] body = CallBodies.encode(Nothing.INSTANCE, StatusMethods.PING.replyCodec());
        assertThat(replies.read(StatusMethods.PING, body).encodings()).isEqualTo(Encodings.NONE);
    }
}
