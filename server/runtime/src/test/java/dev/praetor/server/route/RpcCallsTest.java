package dev.praetor.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedServices;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.protocol.CachedEncodings;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.delivery.CallBodies;
import dev.praetor.server.dispatch.Services;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Identical catalog responses to other agents share one encoding. */
class RpcCallsTest {

    private static final CallOrigin ORIGIN = new CallOrigin(new InetSocketAddress("127.0.0.1", 1), false);

    private final Encodings encodings = new CachedEncodings();
    private QueryMeta meta = meta(7, Duration.ZERO);

    private static QueryMeta meta(long index, Duration lastContact) {
        return new QueryMeta(index, lastContact, true, "", false, 0, false);
    }

    private byte[] call() {
        RpcCalls calls = new RpcCalls(
                "dc1",
                new Services().add(CatalogMethods.LIST_SERVICES, (request, caller) -> response()),
                new Router() {
                    @Override
                    @SuppressWarnings("unchecked") // the test calls only one method
                    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                        return (Reply<RpcResponse<R>>) (Reply<?>) response();
                    }
                },
                new WriteOrigins(List::of, List::of));
        byte[] request = CallBodies.encode(DCSpecificRequestCodec.ZERO, CatalogMethods.LIST_SERVICES.requestCodec());
        AtomicReference<byte[]> body = new AtomicReference<>(new byte[0]);
        calls.call("Catalog.ListServices", request, ORIGIN).whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<byte[]>(byte[] reply)) {
                body.set(reply);
            }
        });
        return body.get();
    }

    private Reply<RpcResponse<IndexedServices>> response() {
        return Reply.of(new RpcResponse<>(new IndexedServices(Map.of("web", List.of("v1")), meta), encodings));
    }

    private static QueryMeta metaOf(byte[] body) {
        return CallBodies.decode(body, CatalogMethods.LIST_SERVICES.replyCodec())
                .meta();
    }

    @Test
    void equalRepliesShareTheirBytes() {
        byte[] first = call();
        assertThat(metaOf(first)).isEqualTo(meta);
        assertThat(call()).isSameAs(first);
    }

    @Test
    void newIndexIsEncodedAgain() {
        call();
        meta = meta(8, Duration.ZERO);
        assertThat(metaOf(call()).index()).isEqualTo(8);
    }

    @Test
    void doesNotCacheFollowerResponses() {
        meta = meta(7, Duration.ofMillis(3));
        assertThat(call()).isNotSameAs(call());
    }
}
