package dev.praetor.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.http2.GrpcLimits;
import dev.praetor.grpc.http2.GrpcPort;
import dev.praetor.grpc.peering.PeeringService;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.peering.IndexedTrustBundles;
import dev.praetor.model.peering.PeeringErrors;
import dev.praetor.model.peering.PeeringQuery;
import dev.praetor.model.peering.PeeringRequest;
import dev.praetor.model.peering.TrustBundle;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.PeeringMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.settings.QueryTimes;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.rpc.port.PortServices;
import dev.praetor.rpc.port.ServerPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Calls the gRPC service that Praetor's servers offer to Consul's client agents, with scripted results behind it. */
final class ConsulPeeringTest {

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(60);
    private static final QueryOptions OPTIONS = new QueryOptionsBuilder()
            .token("secret")
            .minQueryIndex(7)
            .maxQueryTime(Duration.ofMinutes(10))
            .allowStale(true)
            .build();

    /** An RPC that has reached the server. */
    private record Received(String method, Object request, PendingReply<RpcResponse<Object>> reply) {}

    private final Loops loops = Loops.create(1);
    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final Queue<Received> received = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean cancelled = new AtomicBoolean();
    private final AtomicBoolean consulServers = new AtomicBoolean(true);
    private final ServerPort port;
    private final ConsulPeering client;

    ConsulPeeringTest() throws IOException {
        Router server = new Router() {
            @Override
            @SuppressWarnings("unchecked") // Each test responds with the method's type.
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                PendingReply<RpcResponse<Object>> reply = new PendingReply<>(() -> cancelled.set(true));
                received.add(new Received(method.name(), request, reply));
                return (Reply<RpcResponse<R>>) (Reply<?>) reply;
            }
        };
        Methods.Builder methods = new Methods.Builder();
        PeeringService.addTo(methods, server, (_, _, method) -> method);
        PortServices services = new PortServices((_, _, _) -> Reply.of(new byte[0]))
                .takeover(PortProtocol.GRPC, new GrpcPort(methods.build(), GrpcLimits.DEFAULT));
        port = new ServerPort(loops, services, () -> PortLimits.DEFAULT, TransportSecurity.PLAIN, RpcObserver.NONE);
        ServerAddress address = new ServerAddress("dc1", "s1", port.bind(new InetSocketAddress("127.0.0.1", 0)), false);
        client = new ConsulPeering(
                consulServers::get,
                new Dialer(loops, TransportSecurity.PLAIN),
                () -> address,
                new CallTimes(() -> CALL_TIMEOUT, Duration.ZERO, QueryTimes.DEFAULT),
                timers);
    }

    @AfterEach
    void stop() {
        client.close();
        port.close();
        loops.close();
    }

    @Test
    void carriesABlockingQueryAndItsMetadata() {
        PeeringQuery query = new PeeringQuery("", "gateway", "mesh-gateway", OPTIONS);
        IndexedTrustBundles bundles = new IndexedTrustBundles(
                List.of(new TrustBundle("east.consul", "east", List.of("root"), "", 3, 9)),
                new QueryMeta(9, Duration.ofMillis(5), true, "", false, 0, true));
        CompletableFuture<Object> result = call(PeeringMethods.TRUST_BUNDLES_BY_SERVICE, query);

        Received rpc = next();
        rpc.reply().succeed(new RpcResponse<>(bundles, Encodings.NONE));

        assertThat(rpc.method()).isEqualTo("Peering.TrustBundleListByService");
        assertThat(rpc.request()).isEqualTo(query);
        assertThat(result.join()).isEqualTo(bundles);
    }

    @Test
    void carriesAWriteAndItsError() {
        PeeringRequest request =
                new PeeringRequest("", "east", "token", Map.of("a", "b"), null, new WriteRequest("secret"));
        CompletableFuture<Object> result = call(PeeringMethods.ESTABLISH, request);

        Received rpc = next();
        rpc.reply().fail(new RpcException(ErrorCode.PEERING_DISABLED, PeeringErrors.DISABLED));

        assertThat(rpc.request()).isEqualTo(request);
        assertThat(result.join()).isEqualTo(PeeringErrors.DISABLED);
    }

    @Test
    void cancelsACallThatTimesOut() {
        CompletableFuture<Object> result = call(PeeringMethods.LIST, list("secret"));
        next();

        timers.advance(CALL_TIMEOUT);

        assertThat(result.join()).isEqualTo("the server did not respond within 1m0s");
        await().untilTrue(cancelled);
    }

    @Test
    void rejectsATokenThatCannotBeAHeader() {
        assertThat(call(PeeringMethods.LIST, list("a\nb")).join()).isEqualTo("ACL not found");
    }

    @Test
    void usesRpcsOnceTheServersRunPraetor() {
        consulServers.set(false);

        assertThat(call(PeeringMethods.LIST, list("")).join()).isEqualTo("passed through");
    }

    private static PeeringQuery list(String token) {
        return new PeeringQuery(
                "", "", "", new QueryOptionsBuilder().token(token).build());
    }

    /** Returns the response, or the error message. */
    private <Q, R> CompletableFuture<Object> call(Method<Q, R> method, Q request) {
        CompletableFuture<Object> result = new CompletableFuture<>();
        Objects.requireNonNullElse(
                        client.tryCall(method, request),
                        Reply.<RpcResponse<R>>failed(new RpcException("passed through")))
                .whenDone(outcome -> result.complete(
                        switch (outcome) {
                            case Outcome.Success<RpcResponse<R>>(RpcResponse<R> response) -> response.value();
                            case Outcome.Failure<RpcResponse<R>>(Throwable cause) -> cause.getMessage();
                        }));
        return result;
    }

    private Received next() {
        await().until(() -> !received.isEmpty());
        return received.remove();
    }
}
