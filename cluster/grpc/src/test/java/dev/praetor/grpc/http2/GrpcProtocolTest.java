package dev.praetor.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.support.GrpcClient;
import dev.praetor.grpc.support.GrpcServer;
import dev.praetor.grpc.support.RawClient;
import io.grpc.Metadata;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.IOException;
import java.net.SocketException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests conformance to "gRPC over HTTP2". */
final class GrpcProtocolTest {

    private static final String ECHO = "test.Service/Echo";

    private static GrpcServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new GrpcServer(new Methods.Builder()
                .add(ECHO, (request, responder) -> responder.respond(MessageWriter.frame(request.message())))
                .add("test.Service/Watch", (_, responder) -> responder.send(new byte[5]))
                .add(
                        "test.Service/Quote",
                        (_, responder) -> responder.end(new Status(Code.NOT_FOUND, "ä".repeat(20_000))))
                .build());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "content-type, application/grpc+proto, 0",
        "content-type, application/grpc;charset=utf-8, 0",
        "grpc-timeout, 99999999H, 0",
        "grpc-timeout, 1M, 0",
        "content-type, application/json, 3",
        "content-type, application/grpc-web, 3",
        ":method, GET, 13",
        "grpc-timeout, 5, 13",
        "grpc-timeout, 123456789S, 13"
    })
    void checksRequestHeaders(String name, String value, int code) throws Exception {
        try (RawClient client = new RawClient(server.address()).preface()) {
            client.call(RawClient.headers(ECHO).set(name, value));
            assertThat(client.trailers().getInt("grpc-status")).isEqualTo(code);
        }
    }

    @ParameterizedTest
    @CsvSource({"content-type, text/html, 415", ":method, PUT, 405", "grpc-timeout, soon, 400"})
    void rejectsInvalidRequestsWithAnHttpStatus(String name, String value, String status) throws Exception {
        try (RawClient client = new RawClient(server.address()).preface()) {
            client.call(RawClient.headers(ECHO).set(name, value));
            Http2Headers response = client.trailers();
            assertThat(response.status()).hasToString(status);
            assertThat(response.get("grpc-message").toString()).contains(value);
        }
    }

    @Test
    void acceptsTheEmptyAuthorityOfConsulDataplane() throws Exception {
        try (RawClient client = new RawClient(server.address()).preface()) {
            client.call(
                    new DefaultHttp2Headers(false).add(RawClient.headers(ECHO)).authority(""));
            assertThat(client.trailers().getInt("grpc-status")).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "X-Consul-Token, a",
        "'a b', c",
        ":path, /other",
        ":unknown, a",
        ":status, 200",
        ":protocol, ''",
        "x-consul-token, 'a\r\nb'",
        "connection, close",
        "te, gzip"
    })
    void resetsOnlyTheStreamWithMalformedHeaders(String name, String value) throws Exception {
        try (RawClient client = new RawClient(server.address()).preface()) {
            client.begin(
                    new DefaultHttp2Headers(false).add(RawClient.headers(ECHO)).add(name, value));
            assertThat(client.next(Http2FrameTypes.RST_STREAM).payload()).containsExactly(0, 0, 0, 1);
            client.call(RawClient.headers(ECHO));
            assertThat(client.trailers().getInt("grpc-status")).isZero();
        }
    }

    @Test
    void endsAStreamAtItsDeadline() throws Exception {
        try (RawClient client = new RawClient(server.address()).preface()) {
            client.call(RawClient.headers("test.Service/Watch").set("grpc-timeout", "50m"));
            assertThat(client.trailers().getInt("grpc-status")).isEqualTo(Code.DEADLINE_EXCEEDED.number());
        }
    }

    @Test
    void acceptsLargeMetadata() {
        Metadata metadata = new Metadata();
        metadata.put(Metadata.Key.of("baggage", Metadata.ASCII_STRING_MARSHALLER), "x".repeat(30_000));
        try (GrpcClient client = new GrpcClient(server.address())) {
            assertThat(client.call(ECHO, new byte[3], metadata, 1).message()).hasSize(3);
        }
    }

    @Test
    void shortensAStatusThatClientsWouldReject() {
        try (GrpcClient client = new GrpcClient(server.address())) {
            assertThat(client.call("test.Service/Quote", new byte[0]).end().getDescription())
                    .matches("ä{500,1000}\\.\\.\\.");
        }
    }

    @Test
    void largeRequestsOnOneConnectionDoNotBlockEachOther() {
        try (GrpcClient client = new GrpcClient(server.address())) {
            List<GrpcClient.Call> calls = IntStream.range(0, 100)
                    .mapToObj(_ -> client.call(ECHO, new byte[20_000]))
                    .toList();
            assertThat(calls).allSatisfy(call -> assertThat(call.message()).hasSize(20_000));
        }
    }

    @Test
    void connectionResetClosesChannelWithoutPropagating() {
        EmbeddedChannel channel = new EmbeddedChannel(new CloseOnError());
        channel.pipeline().fireExceptionCaught(new SocketException("Connection reset"));
        channel.checkException();
        assertThat(channel.isOpen()).isFalse();
    }
}
