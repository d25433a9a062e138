package dev.praetor.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.support.GrpcClient;
import dev.praetor.grpc.support.GrpcServer;
import io.grpc.Metadata;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests our gRPC server with the grpc-java client. */
final class GrpcPortTest {

    private static final byte[] HELLO = "hello".getBytes(StandardCharsets.UTF_8);

    private static final Duration LONG = Duration.ofSeconds(60);

    private static final int LARGE_LIMIT = 200_000;

    /** The HTTP/2 frame type. */
    private static final byte PING = 6;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final Queue<Responder> calls = new ConcurrentLinkedQueue<>();
    private final AtomicInteger closed = new AtomicInteger();

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
    }

    private GrpcClient client(GrpcLimits limits) throws IOException {
        Methods methods = new Methods.Builder()
                .add("test.Service/Echo", (request, responder) -> {
                    responder.send(framed(request.message()));
                    responder.end(Status.OK);
                })
                .add(
                        "test.Service/Token",
                        (request, responder) ->
                                responder.end(new Status(Code.NOT_FOUND, "100 % of " + request.token() + " är weg\n")))
                .addBidi("test.Service/Talk", (_, responder) -> message -> {
                    if (message.length == 1) {
                        throw new BadMessageException("too short");
                    }
                    responder.send(framed(message));
                })
                .add(
                        "test.Service/Large",
                        LARGE_LIMIT,
                        (request, responder) -> responder.respond(framed(request.message())))
                .addBidi(
                        "test.Service/LargeStream",
                        LARGE_LIMIT,
                        (_, responder) -> message -> responder.send(framed(message)))
                .add("test.Service/Hold", holdingMethod())
                .add("test.Service/Fail", (_, _) -> {
                    throw new IllegalStateException("meant");
                })
                .disable("test.Off", new Status(Code.FAILED_PRECONDITION, "switched off"))
                .build();
        GrpcServer server = new GrpcServer(methods, limits);
        open.add(server);
        GrpcClient client = new GrpcClient(server.address());
        open.add(client);
        return client;
    }

    private Method holdingMethod() {
        return (_, responder) -> {
            responder.onClosed(closed::incrementAndGet);
            calls.add(responder);
        };
    }

    /** Adds the gRPC prefix to arbitrary bytes. */
    private static byte[] framed(byte[] message) {
        byte[] framed = new byte[5 + message.length];
        framed[1] = (byte) (message.length >>> 24);
        framed[2] = (byte) (message.length >>> 16);
        framed[3] = (byte) (message.length >>> 8);
        framed[4] = (byte) message.length;
        System.arraycopy(message, 0, framed, 5, message.length);
        return framed;
    }

    private Responder awaitHeldCall() {
        await().until(() -> !calls.isEmpty());
        return calls.remove();
    }

    @Test
    void sendsMessagesAndStatus() throws IOException {
        GrpcClient client = client(GrpcLimits.DEFAULT);
        for (int size : new int[] {0, 5, Methods.DEFAULT_MAX_REQUEST_BYTES}) {
            GrpcClient.Call call = client.call("test.Service/Echo", new byte[size]);
            assertThat(call.message()).hasSize(size);
            assertThat(call.end().isOk()).isTrue();
        }
    }

    @Test
    void eachMethodHasItsOwnRequestLimit() throws IOException {
        GrpcClient client = client(GrpcLimits.DEFAULT);
        assertThat(client.call("test.Service/Large", new byte[LARGE_LIMIT]).message())
                .hasSize(LARGE_LIMIT);
        assertThat(client.call("test.Service/Large", new byte[LARGE_LIMIT + 1])
                        .end()
                        .getDescription())
                .isEqualTo("grpc: received message larger than max (200001 vs. 200000)");
        assertThat(client.call("test.Service/Echo", new byte[LARGE_LIMIT]).end().getDescription())
                .isEqualTo("grpc: received message larger than max (200000 vs. 32768)");
        GrpcClient.Call stream = client.openStream("test.Service/LargeStream");
        stream.send(new byte[LARGE_LIMIT]);
        assertThat(stream.message()).hasSize(LARGE_LIMIT);
        stream.send(new byte[LARGE_LIMIT + 1]);
        assertThat(stream.end().getCode()).isEqualTo(io.grpc.Status.Code.RESOURCE_EXHAUSTED);
    }

    @Test
    void passesTokenMetadataAndStatusMessage() throws IOException {
        Metadata metadata = new Metadata();
        metadata.put(Metadata.Key.of("x-consul-token", Metadata.ASCII_STRING_MARSHALLER), "secret");
        io.grpc.Status end = client(GrpcLimits.DEFAULT)
                .call("test.Service/Token", HELLO, metadata, 1)
                .end();
        assertThat(end.getCode()).isEqualTo(io.grpc.Status.Code.NOT_FOUND);
        assertThat(end.getDescription()).isEqualTo("100 % of secret är weg\n");
    }

    @Test
    void unservedMethodErrorsMatchConsul() throws IOException {
        GrpcClient client = client(GrpcLimits.DEFAULT);
        assertFails(client, "test.Service/Nope", "UNIMPLEMENTED", "unknown method Nope for service test.Service");
        assertFails(client, "a.v1.Other/Nope", "UNIMPLEMENTED", "unknown service a.v1.Other");
        assertFails(client, "test.Off/Anything", "FAILED_PRECONDITION", "switched off");
        assertFails(client, "test.Service/Fail", "INTERNAL", "grpc: panic serving request");
    }

    private static void assertFails(GrpcClient client, String method, String code, String description) {
        io.grpc.Status end = client.call(method, HELLO).end();
        assertThat(end.getCode()).hasToString(code);
        assertThat(end.getDescription()).isEqualTo(description);
    }

    @Test
    void rejectsOversizedRequestEarly() throws IOException {
        GrpcClient client = client(GrpcLimits.DEFAULT);
        assertFails(
                client,
                "test.Service/Echo",
                new byte[10_000_000],
                "grpc: received message larger than max (10000000 vs. 32768)");
        assertThat(client.call("test.Service/Echo", HELLO).message()).isEqualTo(HELLO);
    }

    private static void assertFails(GrpcClient client, String method, byte[] request, String description) {
        io.grpc.Status end = client.call(method, request).end();
        assertThat(end.getCode()).isEqualTo(io.grpc.Status.Code.RESOURCE_EXHAUSTED);
        assertThat(end.getDescription()).isEqualTo(description);
    }

    @Test
    void clientCancellationClosesCall() throws IOException {
        GrpcClient client = client(GrpcLimits.DEFAULT);
        GrpcClient.Call call = client.call("test.Service/Hold", HELLO);
        Responder responder = awaitHeldCall();
        responder.send(framed(HELLO));
        assertThat(call.message()).isEqualTo(HELLO);
        call.cancel();
        await().untilAtomic(closed, org.hamcrest.Matchers.is(1));
        responder.send(framed(HELLO));
        responder.end(Status.OK);
        AtomicInteger late = new AtomicInteger();
        responder.onClosed(late::incrementAndGet);
        await().untilAtomic(late, org.hamcrest.Matchers.is(1));
        assertThat(closed).hasValue(1);
    }

    @Test
    void supportsBidirectionalStreaming() throws IOException {
        GrpcClient client = client(GrpcLimits.DEFAULT.withTimeouts(Duration.ofMillis(100), LONG, LONG));
        GrpcClient.Call call = client.openStream("test.Service/Talk");
        for (int size : new int[] {0, 5, 20_000, Methods.DEFAULT_MAX_REQUEST_BYTES, 2}) {
            call.send(new byte[size]);
            call.send(HELLO);
            assertThat(call.message()).hasSize(size);
            assertThat(call.message()).isEqualTo(HELLO);
        }
        // Another call times out meanwhile. An idle stream between messages must not.
        client.call("test.Service/Hold", HELLO, new Metadata(), 1);
        Responder slow = awaitHeldCall();
        for (int count = 0; count < 30; count++) {
            slow.send(framed(new byte[100_000]));
        }
        await().untilAtomic(closed, org.hamcrest.Matchers.is(1));
        call.send(HELLO);
        assertThat(call.message()).isEqualTo(HELLO);
        call.finish();
        assertThat(call.end().isOk()).isTrue();
    }

    @Test
    void rejectsMalformedOrOversizedStreamedMessage() throws IOException {
        GrpcClient client = client(GrpcLimits.DEFAULT);
        GrpcClient.Call unreadable = client.openStream("test.Service/Talk");
        unreadable.send(new byte[1]);
        assertThat(unreadable.end().getDescription()).isEqualTo("grpc: error unmarshalling request: too short");
        GrpcClient.Call large = client.openStream("test.Service/Talk");
        large.send(new byte[Methods.DEFAULT_MAX_REQUEST_BYTES + 1]);
        assertThat(large.end().getCode()).isEqualTo(io.grpc.Status.Code.RESOURCE_EXHAUSTED);
    }

    @Test
    void toleratesThousandsOfCancellations() throws IOException {
        GrpcClient client = client(GrpcLimits.DEFAULT);
        List<GrpcClient.Call> all = new ArrayList<>();
        for (int count = 0; count < 3000; count++) {
            all.add(client.call("test.Service/Hold", HELLO));
        }
        await().until(() -> calls.size() == 3000);
        all.forEach(GrpcClient.Call::cancel);
        await().untilAtomic(closed, org.hamcrest.Matchers.is(3000));
        assertThat(client.call("test.Service/Echo", HELLO).message()).isEqualTo(HELLO);
    }

    @Test
    void resetsOnlyTheStalledCall() throws IOException {
        GrpcClient client = client(GrpcLimits.DEFAULT.withTimeouts(Duration.ofMillis(300), LONG, LONG));
        GrpcClient.Call call = client.call("test.Service/Hold", HELLO, new Metadata(), 1);
        Responder responder = awaitHeldCall();
        for (int count = 0; count < 30; count++) {
            responder.send(framed(new byte[100_000]));
        }
        await().untilAtomic(closed, org.hamcrest.Matchers.is(1));
        assertThat(call.message()).hasSize(100_000);
        assertThat(client.call("test.Service/Echo", HELLO).message()).isEqualTo(HELLO);
    }

    @Test
    void pingsIdleClient() throws IOException {
        GrpcServer server = new GrpcServer(
                new Methods.Builder().build(),
                GrpcLimits.DEFAULT.withTimeouts(LONG, Duration.ofMillis(200), Duration.ofMillis(200)));
        open.add(server);
        try (Socket socket =
                new Socket(server.address().getAddress(), server.address().getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(8);
            socket.getOutputStream()
                    .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.US_ASCII));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            for (int count = 0; count < 3; count++) {
                byte[] ping = nextPing(in);
                socket.getOutputStream().write(new byte[] {0, 0, 8, PING, 1, 0, 0, 0, 0});
                socket.getOutputStream().write(ping);
            }
            nextPing(in);
            // The last ping is not acknowledged.
            assertThatThrownBy(() -> nextPing(in)).isInstanceOf(EOFException.class);
        }
    }

    private static byte[] nextPing(DataInputStream in) throws IOException {
        while (true) {
            int head = in.readInt();
            in.skipNBytes(5);
            byte[] payload = in.readNBytes(head >>> 8);
            if ((head & 0xFF) == PING) {
                return payload;
            }
        }
    }
}
