package dev.praetor.grpc.http2;

import static dev.praetor.base.protobuf.MessageWriter.frame;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Seed;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.support.GrpcClient;
import dev.praetor.grpc.support.GrpcServer;
import dev.praetor.grpc.support.RawClient;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.Dialer;
import io.grpc.Metadata;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class GrpcRelayTest {
    private static final byte[] HELLO = {1, 2, 3};
    private static final int CHUNK_BYTES = 16 * 1024;

    private final Loops loops = Loops.create(1);
    private final List<AutoCloseable> resources = new ArrayList<>(List.of(loops));
    private final Set<Responder> held = ConcurrentHashMap.newKeySet();
    private final Set<InetSocketAddress> upstreamConnections = ConcurrentHashMap.newKeySet();
    private final Set<ServerAddress> unreachable = ConcurrentHashMap.newKeySet();
    private final AtomicInteger flooded = new AtomicInteger();
    private final GrpcServer upstream;

    GrpcRelayTest() throws IOException {
        upstream = closeLater(new GrpcServer(new Methods.Builder()
                .add("test.Service/Echo", 1 << 20, (request, responder) -> {
                    responder.setMetadata(Map.of("lastcontact", "5\u00c2\u00b5s"));
                    for (int copy = 0; copy < 3; copy++) {
                        responder.send(frame(request.message()));
                    }
                    responder.end(new Status(Code.ALREADY_EXISTS, "ä " + request.token()));
                })
                .add("test.Service/Hold", (request, responder) -> {
                    upstreamConnections.add(request.origin().address());
                    held.add(responder);
                    responder.onClosed(() -> held.remove(responder));
                    responder.send(frame(HELLO));
                })
                .add("test.Service/Flood", (_, responder) -> {
                    Runnable next = () -> {
                        flooded.addAndGet(CHUNK_BYTES);
                        responder.send(frame(new byte[CHUNK_BYTES]));
                    };
                    responder.onDrained(next);
                    next.run();
                })
                .build()));
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        resources.addFirst(resource);
        return resource;
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    private GrpcServer relayTo(InetSocketAddress address, int streamsPerConnection) throws IOException {
        GrpcRelay relay =
                new GrpcRelay(new Dialer(loops, TransportSecurity.PLAIN), unreachable::add, streamsPerConnection);
        ServerAddress server = new ServerAddress("dc1", "c1", address, false);
        return closeLater(new GrpcServer(new Methods.Builder()
                .build()
                .intercept((_, _) -> (request, responder) -> relay.relay(server, request, responder))));
    }

    private GrpcClient clientOf(GrpcServer server) {
        return closeLater(new GrpcClient(server.address()));
    }

    @Test
    void passesMessagesMetadataAndStatusUnchanged() throws IOException {
        GrpcServer relay = relayTo(upstream.address(), 10);
        GrpcClient client = clientOf(relay);
        byte[] large = new byte[700_000];
        new Random(Seed.VALUE).nextBytes(large);
        Metadata metadata = new Metadata();
        metadata.put(Metadata.Key.of("x-consul-token", Metadata.ASCII_STRING_MARSHALLER), "secret");

        GrpcClient.Call call = client.call("test.Service/Echo", large, metadata, Integer.MAX_VALUE);

        assertThat(List.of(call.message(), call.message(), call.message())).containsOnly(large);
        io.grpc.Status status = call.end();
        assertThat(status.getCode()).isEqualTo(io.grpc.Status.Code.ALREADY_EXISTS);
        assertThat(status.getDescription()).isEqualTo("ä secret");
        assertThat(client.call("test.Service/Nope", HELLO).end().getDescription())
                .isEqualTo("unknown method Nope for service test.Service");
    }

    @Test
    void keepsTheBytesOfResponseHeaders() throws IOException, Http2Exception {
        RawClient client = closeLater(
                        new RawClient(relayTo(upstream.address(), 10).address()))
                .preface();
        client.call(RawClient.headers("test.Service/Echo"));
        byte[] block = client.next(RawClient.HEADERS).payload();
        assertThat(HexFormat.of().formatHex(block))
                .contains(HexFormat.of().formatHex("5µs".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void sharesConnectionsBetweenClientsAndCancelsTheirCalls() throws IOException {
        GrpcServer relay = relayTo(upstream.address(), 400);
        List<GrpcClient> clients =
                IntStream.range(0, 10).mapToObj(_ -> clientOf(relay)).toList();
        List<GrpcClient.Call> calls = IntStream.range(0, 1000)
                .mapToObj(number -> clients.get(number % 10).call("test.Service/Hold", HELLO))
                .toList();

        calls.forEach(call -> assertThat(call.message()).isEqualTo(HELLO));
        assertThat(upstreamConnections).hasSize(3);

        calls.subList(0, 999).forEach(GrpcClient.Call::cancel);
        await().until(() -> held.size() == 1);
        held.forEach(responder -> responder.end(Status.OK));
        assertThat(calls.getLast().end().isOk()).isTrue();
        clients.forEach(GrpcClient::close);
        await().until(() -> relay.memoryInUse() == 0);
    }

    @Test
    void clientsThatDoNotReadHoldUpOnlyTheirOwnCalls() throws IOException, Http2Exception {
        GrpcServer relay = relayTo(upstream.address(), 100);
        RawClient slow = closeLater(new RawClient(relay.address())).preface();
        int stalled = 40;
        for (int call = 0; call < stalled; call++) {
            slow.call(RawClient.headers("test.Service/Flood"));
        }
        // Together, the stalled calls have more data than the window of the shared connection.
        await().until(() -> flooded.get() >= stalled * 64 * 1024);

        GrpcClient.Call fast = clientOf(relay).call("test.Service/Echo", new byte[1_000_000]);
        assertThat(List.of(fast.message(), fast.message(), fast.message()))
                .allMatch(message -> message.length == 1_000_000);
        assertThat(flooded.get()).isLessThan(stalled * 96 * 1024);
    }

    @Test
    void rejectsCallsWhenAllConnectionsAreFull() throws IOException {
        GrpcClient client = clientOf(relayTo(upstream.address(), 1));
        for (int call = 0; call < RelayPool.MAX_CONNECTIONS; call++) {
            assertThat(client.call("test.Service/Hold", HELLO).message()).isEqualTo(HELLO);
        }
        assertThat(client.call("test.Service/Hold", HELLO).end().getCode())
                .isEqualTo(io.grpc.Status.Code.RESOURCE_EXHAUSTED);
    }

    @Test
    void opensAnotherConnectionAtTheServersStreamLimit() throws IOException {
        ServerSocket port = closeLater(new ServerSocket(0, 10, InetAddress.getLoopbackAddress()));
        port.setSoTimeout(30_000);
        GrpcClient client = clientOf(relayTo((InetSocketAddress) port.getLocalSocketAddress(), 100));
        GrpcClient.Call first = client.call("test.Service/Hold", HELLO);
        Socket limited = closeLater(port.accept());
        GrpcClient.Call second = client.call("test.Service/Hold", HELLO);

        // A SETTINGS frame with MAX_CONCURRENT_STREAMS = 1.
        limited.getOutputStream().write(HexFormat.of().parseHex("000006040000000000" + "000300000001"));
        port.accept().close();

        assertThat(second.end().getDescription()).contains("limits.rpc_max_conns_per_client");
        assertThat(unreachable).hasSize(1);
        assertThat(first.poll()).isNull();
        limited.close();
        assertThat(first.end().getCode()).isEqualTo(io.grpc.Status.Code.UNAVAILABLE);
    }
}
