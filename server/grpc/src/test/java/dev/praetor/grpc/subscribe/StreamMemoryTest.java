package dev.praetor.grpc.subscribe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.build.LiveHeap;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.http2.GrpcLimits;
import dev.praetor.grpc.registry.ServerMethods;
import dev.praetor.grpc.support.GrpcServer;
import dev.praetor.grpc.support.GuardedNode;
import dev.praetor.grpc.support.RawClient;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.ServerNode;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures the heap that a server keeps for each subscription, and compares it with what its limits count. */
@Tag("slow")
final class StreamMemoryTest {

    private static final int WINDOW_UPDATE = 8;
    private static final long AMPLE = 64 << 20;
    private static final int STREAMS = 2000;
    private static final int SERVICES = 20;
    private static final int INSTANCES = 10;
    private static final WriteRequest AS_ROOT = new WriteRequest(GuardedNode.ROOT);

    private final SleepingTimers timers = new SleepingTimers("test-timers");
    private ServerNode node;
    private HeapPool feedMemory;
    private GrpcServer server;
    private RawClient client;

    @BeforeEach
    void start() {
        node = GuardedNode.start(timers);
        await().until(() -> node.consensus().leadership().leading());
    }

    private void listen(long portBytes, long feedBytes) throws IOException {
        feedMemory = HeapPool.of(HeapShare.SUBSCRIBED_SERVICES, feedBytes);
        Subscribe subscribe = new Subscribe(node.admission(), node.watches(), feedMemory);
        server = new GrpcServer(
                new Methods.Builder().add(ServerMethods.SUBSCRIBE, subscribe).build(),
                GrpcLimits.DEFAULT.withMemory(portBytes));
        client = new RawClient(server.address()).preface();
        client.write(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(1 << 30).array());
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        server.close();
        node.close();
        timers.close();
    }

    private <Q, R> R call(Method<Q, R> method, Q request) {
        CompletableFuture<R> result = new CompletableFuture<>();
        node.router().call(method, request, Caller.SELF).whenDone(outcome -> {
            switch (outcome) {
                case Outcome.Success<RpcResponse<R>>(RpcResponse<R> response) -> result.complete(response.value());
                case Outcome.Failure<RpcResponse<R>>(Throwable cause) -> result.completeExceptionally(cause);
            }
        });
        return result.join();
    }

    private void register(String nodeName, String service) {
        byte[] json = """
            {"Node": "%s", "Address": "10.0.0.1", "Service": {"Service": "%s", "Port": 80},
             "Check": {"Name": "alive", "CheckID": "%2$s", "ServiceID": "%2$s", "Status": "passing"}, "Token": "%s"}\
            """.formatted(nodeName, service, GuardedNode.ROOT).getBytes(StandardCharsets.UTF_8);
        call(CatalogMethods.REGISTER, JsonReader.decode(json, RegisterRequestCodec.INSTANCE, JsonMode.LENIENT));
    }

    /** Returns a token that reads some services, and that differs from every other node's. */
    private String tokenOf(String nodeName) {
        String rules = """
            node "%s" { policy = "write" }
            node_prefix "" { policy = "read" }
            service_prefix "web" { policy = "read" }
            """.formatted(nodeName);
        ACLPolicy policy = call(
                AclMethods.POLICY_SET,
                new ACLPolicySetRequest(
                        new ACLPolicyBuilder().name(nodeName).rules(rules).build(), "", AS_ROOT));
        ACLToken token = new ACLTokenBuilder()
                .policies(List.of(new ACLLink(policy.id(), "")))
                .build();
        return call(AclMethods.TOKEN_SET, new ACLTokenSetRequest(token, true, "", AS_ROOT))
                .secretId();
    }

    private void request(String service, String token) throws IOException, Http2Exception {
        byte[] message = new MessageWriter()
                .number(1, Topics.HEALTH)
                .string(3, token)
                .string(5, "dc1")
                .message(10, service, (subject, name) -> subject.string(1, name))
                .toByteArray();
        int stream = client.begin(RawClient.headers(ServerMethods.SUBSCRIBE));
        client.write(RawClient.DATA, RawClient.END_STREAM, stream, MessageWriter.frame(message));
    }

    private void open(int streams, IntFunction<String> service, IntFunction<String> token) throws Exception {
        int batch = 20;
        for (int first = 0; first < streams; first += batch) {
            for (int stream = first; stream < first + batch; stream++) {
                request(service.apply(stream), token.apply(stream));
            }
            for (int response = 0; response < batch; response++) {
                assertThat(client.nextHeaders().get("grpc-status")).isNull();
            }
        }
        client.write(RawClient.PING, 0, 0, new byte[8]);
        client.next(RawClient.PING);
    }

    private long counted() {
        return server.memoryInUse() + feedMemory.reserved();
    }

    private void assertBytesPerStream(int limit, IntFunction<String> service, IntFunction<String> token)
            throws Exception {
        long countedBefore = counted();
        LiveHeap each = LiveHeap.growthPerItem(STREAMS, () -> open(STREAMS, service, token));
        long countedEach = (counted() - countedBefore) / STREAMS;
        assertThat(countedEach)
                .as("%s", each)
                .isGreaterThanOrEqualTo(each.bytes())
                .isLessThan(limit);
    }

    @Test
    void aStreamTakesLessThanTwoKilobytesWhateverItsToken() throws Exception {
        listen(AMPLE, AMPLE);
        for (int instance = 0; instance < SERVICES * INSTANCES; instance++) {
            register("n" + instance / SERVICES, "web" + instance % SERVICES);
        }
        List<String> tokens = new ArrayList<>();
        for (int agent = 0; agent < STREAMS / SERVICES; agent++) {
            tokens.add(tokenOf("agent" + agent));
        }
        IntFunction<String> service = stream -> "web" + stream % SERVICES;
        open(SERVICES, service, _ -> GuardedNode.ROOT);
        // The ACL cache has its own limit, so fill it first.
        open(tokens.size(), _ -> "other", tokens::get);

        assertBytesPerStream(1600, service, _ -> GuardedNode.ROOT);
        assertBytesPerStream(1600, service, stream -> tokens.get(stream / SERVICES));
        assertThat(node.watches().metrics().waiters()).isEqualTo(SERVICES + 1);
    }

    @Test
    void theFirstStreamOfAServiceAlsoPaysForItsWatch() throws Exception {
        listen(AMPLE, AMPLE);
        open(SERVICES, stream -> "warm" + stream, _ -> GuardedNode.ROOT);

        assertBytesPerStream(3800, stream -> "web" + stream, _ -> GuardedNode.ROOT);

        client.close();
        await().until(() -> counted() == 0);
    }

    @Test
    void rejectsStreamsPastTheLimit() throws Exception {
        listen(256 << 10, AMPLE);
        for (int stream = 0; stream < 100; stream++) {
            request("web", GuardedNode.ROOT);
        }

        Http2Headers trailers = client.trailers();
        assertThat(trailers.get("grpc-status")).hasToString("8");
        assertThat(trailers.get("grpc-message").toString()).startsWith("gRPC memory limit exceeded: calls from");
    }

    @Test
    void rejectsOnlyNewServicesPastTheirLimit() throws Exception {
        listen(AMPLE, Feed.EMPTY_BYTES * 3 / 2);
        open(20, _ -> "web", _ -> GuardedNode.ROOT);

        request("db", GuardedNode.ROOT);

        Http2Headers trailers = client.trailers();
        assertThat(trailers.get("grpc-status")).hasToString("8");
        assertThat(trailers.get("grpc-message").toString()).contains("subscribed services may hold 3072 bytes");
        open(20, _ -> "web", _ -> GuardedNode.ROOT);
    }
}
