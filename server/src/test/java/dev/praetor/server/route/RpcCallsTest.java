package dev.praetor.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedServices;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.rpc.CallOrigin;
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

    private byte[] ask() {
        RpcCalls calls = new RpcCalls(
                Services.builder()
                        .add(Methods.CATALOG_LIST_SERVICES, (request, caller) -> answer())
                        .build(),
                new Router() {
                    @Override
                    @SuppressWarnings("unchecked") // the test calls only one method
                    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                        return (Reply<RpcResponse<R>>) (Reply<?>) answer();
                    }
                });
        byte[] request = CallBodies.encode(DCSpecificRequestCodec.ZERO, Methods.CATALOG_LIST_SERVICES.requestCodec());
        AtomicReference<byte[]> body = new AtomicReference<>(new byte[0]);
        calls.call("Catalog.ListServices", request, ORIGIN).whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<byte[]>(byte[] reply)) {
                body.set(reply);
            }
        });
        return body.get();
    }

    private Reply<RpcResponse<IndexedServices>> answer() {
        return Reply.of(new RpcResponse<>(new IndexedServices(Map.of("web", List.of("v1")), meta), encodings));
    }

    private static QueryMeta metaOf(byte[] body) {
        return CallBodies.decode(body, Methods.CATALOG_LIST_SERVICES.replyCodec())
                .meta();
    }

    @Test
    void equalRepliesShareTheirBytes() {
        byte[] first = ask();
        assertThat(metaOf(first)).isEqualTo(meta);
        assertThat(ask()).isSameAs(first);
    }

    @Test
    void newIndexIsEncodedAgain() {
        ask();
        meta = meta(8, Duration.ZERO);
        assertThat(metaOf(ask()).index()).isEqualTo(8);
    }

    @Test
    void doesNotCacheFollowerResponses() {
        meta = meta(7, Duration.ofMillis(3));
        assertThat(ask()).isNotSameAs(ask());
    }
}
