package dev.praetor.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.support.GrpcClient;
import dev.praetor.grpc.support.GrpcServer;
import dev.praetor.grpc.support.RawClient;
import io.grpc.Metadata;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the limits on the resources that one client can use. */
final class GrpcLimitsTest {

    private static final int MEMORY = 1 << 20;
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final GrpcLimits SMALL =
            GrpcLimits.DEFAULT.withMemory(MEMORY).withTimeouts(LONG.multipliedBy(5), LONG, LONG);

    private static final String ECHO = "test.Service/Echo";
    private static final String WATCH = "test.Service/Watch";
    private static final String SLOW = "test.Service/Slow";
    private static final String LARGE = "test.Service/Large";
    private static final String SHARED = "test.Service/Shared";

    private final byte[] shared = MessageWriter.frame(new byte[200_000]);
    private final Queue<Responder> pending = new ConcurrentLinkedQueue<>();
    private final List<AutoCloseable> clients = new ArrayList<>();
    private GrpcServer server;

    private void start(GrpcLimits limits) throws IOException {
        Methods methods = new Methods.Builder()
                .add(ECHO, (request, responder) -> responder.respond(MessageWriter.frame(request.message())))
                .add(WATCH, (_, responder) -> responder.send(new byte[5]))
                .add(SLOW, (_, responder) -> pending.add(responder))
                .add(LARGE, (_, responder) -> responder.send(shared.clone()))
                .add(SHARED, (_, responder) -> responder.respond(shared))
                .build();
        server = new GrpcServer(methods, limits);
    }

    @AfterEach
    void allMemoryIsReleased() throws Exception {
        try {
            for (AutoCloseable client : clients) {
                client.close();
            }
            await().atMost(LONG).until(() -> server.memoryInUse() == 0);
        } finally {
            server.close();
        }
    }

    private RawClient connect() throws IOException {
        RawClient client = new RawClient(server.address());
        clients.add(client);
        return client;
    }

    private GrpcClient libraryClient() {
        GrpcClient client = new GrpcClient(server.address());
        clients.add(client);
        return client;
    }

    private void assertMemoryExceeded(Http2Headers trailers) {
        Status status = ResponseHeaders.status(trailers);
        assertThat(status.code()).isEqualTo(Code.RESOURCE_EXHAUSTED);
        assertThat(status.message()).matches("gRPC memory limit exceeded: calls from 127.0.0.1 may hold \\d+ bytes.*");
        assertThat(server.memoryInUse()).isLessThanOrEqualTo(MEMORY / 2);
    }

    @Test
    void limitsTheConnectionsOfAnAddress() throws Exception {
        start(SMALL.withConnectionsPerClient(2));
        RawClient first = connect().preface();
        first.next(RawClient.SETTINGS);
        connect().preface().next(RawClient.SETTINGS);
        assertThat(new String(connect().next(RawClient.GOAWAY).payload(), StandardCharsets.UTF_8))
                .contains("too many gRPC connections from 127.0.0.1: the limit is 2");
        first.close();
        await().atMost(LONG).until(() -> server.memoryInUse() == ConnectionMemory.IDLE);
        assertThat(libraryClient().call(ECHO, new byte[1]).message()).hasSize(1);
    }

    @Test
    void closesAConnectionWithoutAPreface() throws Exception {
        start(SMALL.withPreface(Duration.ofMillis(100)));
        RawClient silent = connect();
        assertThatThrownBy(() -> silent.next(RawClient.DATA)).isInstanceOf(EOFException.class);
    }

    @Test
    void rejectsStreamsOverTheLimitAndKeepsTheOthers() throws Exception {
        start(SMALL);
        GrpcClient client = libraryClient();
        // Calls keep their order only once the client is connected.
        client.call(ECHO, new byte[1]).message();
        List<GrpcClient.Call> calls = new ArrayList<>();
        for (int count = 0; count < 1000; count++) {
            calls.add(client.call(WATCH, new byte[0]));
        }
        assertThat(calls.getFirst().message()).isEmpty();
        io.grpc.Status last = calls.getLast().end();
        assertThat(last.getCode()).isEqualTo(io.grpc.Status.Code.RESOURCE_EXHAUSTED);
        assertThat(last.getDescription()).startsWith("gRPC memory limit exceeded");
        assertThat(calls.getFirst().poll()).isNull();
        calls.forEach(GrpcClient.Call::cancel);
        assertThat(client.call(ECHO, new byte[1]).message()).hasSize(1);
    }

    @Test
    void countsUnfinishedRequests() throws Exception {
        start(SMALL);
        RawClient client = connect().preface();
        byte[] half = ByteBuffer.allocate(16_000).put((byte) 0).putInt(32_000).array();
        for (int count = 0; count < 30; count++) {
            client.write(RawClient.DATA, 0, client.begin(RawClient.headers(ECHO)), half);
        }
        assertMemoryExceeded(client.trailers());
    }

    @Test
    void countsHeaders() throws Exception {
        start(SMALL);
        RawClient client = connect().preface();
        for (int count = 0; count < 30; count++) {
            client.begin(RawClient.headers(ECHO).set("baggage", "x".repeat(15_000)));
        }
        assertMemoryExceeded(client.trailers());
    }

    @Test
    void countsResponsesThatAreNotRead() throws Exception {
        start(SMALL);
        RawClient client = connect().preface();
        for (int count = 0; count < 5; count++) {
            client.call(RawClient.headers(LARGE));
        }
        assertMemoryExceeded(client.trailers());
    }

    @Test
    void countsASharedResponseOnce() throws Exception {
        start(SMALL);
        RawClient client = connect().preface();
        for (int count = 0; count < 30; count++) {
            client.call(RawClient.headers(SHARED));
        }
        client.call(RawClient.headers("test.Service/Unknown"));
        assertThat(ResponseHeaders.status(client.trailers()).code()).isEqualTo(Code.UNIMPLEMENTED);
        assertThat(server.memoryInUse()).isBetween((long) shared.length, 2L * shared.length);
    }

    @Test
    void countsACanceledRequestUntilItsMethodHasFinished() throws Exception {
        start(SMALL);
        GrpcClient client = libraryClient();
        GrpcClient.Call call = client.call(SLOW, new byte[20_000], new Metadata(), 1);
        await().atMost(LONG).until(() -> !pending.isEmpty());
        call.cancel();
        client.call(ECHO, new byte[1]).message();
        assertThat(server.memoryInUse()).isGreaterThan(100_000);
        pending.remove().end(Status.OK);
        await().atMost(LONG).until(() -> server.memoryInUse() < 100_000);
    }

    @Test
    void closesAConnectionThatSendsWithoutReading() throws Exception {
        start(SMALL);
        RawClient client = connect().preface();
        Http2Headers unknown = RawClient.headers("test.Service/" + "x".repeat(3000));
        assertThatThrownBy(() -> {
                    for (int count = 0; count < 1_000_000; count++) {
                        client.call(unknown);
                    }
                })
                .isInstanceOf(IOException.class);
    }
}
