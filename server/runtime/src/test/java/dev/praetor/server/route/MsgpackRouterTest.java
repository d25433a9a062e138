package dev.praetor.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.KVSRequestCodec;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Headers, bodies and errors as strings: wire-rpc.md section 3. */
class MsgpackRouterTest {

    private static final Caller CALLER = Caller.SELF;
    private static final Bytes KEY = Bytes.wrap(HexFormat.of().parseHex("61ff00"));

    @Test
    void roundTripsRequestAndResponse() {
        KeyRequest request = new KeyRequest(
                "dc1",
                KEY,
                new QueryOptionsBuilder()
                        .minQueryIndex(-1)
                        .maxQueryTime(Duration.ofSeconds(10))
                        .build());
        IndexedDirEntries entries = new IndexedDirEntries(
                List.of(new DirEntry(1, KEY, -1, Bytes.of("v"), "s", new RaftIndex(2, 3))), QueryMetaCodec.ZERO);
        List<Object> seen = new ArrayList<>();
        Router router = new MsgpackRouter(new Router() {
            @Override
            @SuppressWarnings("unchecked") // the test calls KVS.Get only
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q decoded, Caller caller) {
                seen.add(decoded);
                return Reply.of(new RpcResponse<>((R) entries, (form, encoder) -> new byte[] {1}));
            }
        });
        RpcResponse<IndexedDirEntries> response = success(router.call(KvMethods.GET, request, CALLER));
        assertThat(seen).singleElement().isEqualTo(request).isNotSameAs(request);
        assertThat(response.value()).isEqualTo(entries).isNotSameAs(entries);
        assertThat(response.encodings())
                .as("shared encodings are not forwarded")
                .isSameAs(Encodings.NONE);
    }

    @Test
    void passesFailureAsMessage() {
        Router router = new MsgpackRouter(
                respondingWith(Reply.failed(new RpcException(ErrorCode.NO_LEADER, "No cluster leader"))));
        assertThat(failure(router.call(KvMethods.APPLY, KVSRequestCodec.ZERO, CALLER)))
                .isInstanceOf(RpcException.class)
                .hasMessage("No cluster leader");
    }

    @Test
    void roundTripsEmptyResponse() {
        Router router =
                new MsgpackRouter(respondingWith(Reply.of(new RpcResponse<>(Nothing.INSTANCE, Encodings.NONE))));
        Reply<RpcResponse<Nothing>> reply = router.call(
                CatalogMethods.DEREGISTER,
                CatalogMethods.DEREGISTER.requestCodec().zero(),
                CALLER);
        assertThat(success(reply).value()).isSameAs(Nothing.INSTANCE);
    }

    @Test
    void propagatesCancellation() {
        AtomicBoolean cancelled = new AtomicBoolean();
        Router router = new MsgpackRouter(respondingWith(new PendingReply<>(() -> cancelled.set(true))));
        router.call(KvMethods.APPLY, KVSRequestCodec.ZERO, CALLER).cancel();
        assertThat(cancelled).isTrue();
    }

    /** Returns a router that gives the same reply to every call. */
    private static Router respondingWith(Reply<?> reply) {
        return new Router() {
            @Override
            @SuppressWarnings("unchecked") // each test supplies a reply that matches its method
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                return (Reply<RpcResponse<R>>) reply;
            }
        };
    }

    private static <T> T success(Reply<T> reply) {
        List<T> values = new ArrayList<>();
        reply.whenDone(outcome -> values.add(((Outcome.Success<T>) outcome).value()));
        return values.getFirst();
    }

    private static Throwable failure(Reply<?> reply) {
        List<Throwable> causes = new ArrayList<>();
        reply.whenDone(outcome -> causes.add(((Outcome.Failure<?>) outcome).cause()));
        return causes.getFirst();
    }
}
