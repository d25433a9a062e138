package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.ServerTls;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.base.tls.TlsOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A full request pool has the same effect on one program over HTTP/1.1 and HTTP/2. */
@ParameterizedClass
@EnumSource(
        value = Version.class,
        names = {"HTTP_1_1", "HTTP_2"})
@Tag("slow")
final class OverloadTest {
    private static final int LIMIT = 4 << 20;
    private static final EphemeralCa CA = new EphemeralCa("authority");
    private static final Identity IDENTITY = CA.issue("server", "127.0.0.1");

    private final TestServer server = new TestServer(HttpSettings.defaults(), 1, new BodyMemory(LIMIT));
    private final Version version;
    private final HttpClient client;
    private final int port;

    OverloadTest(Version version) throws TlsException {
        this.version = version;
        this.client = HttpClient.newBuilder()
                .version(version)
                .sslContext(TlsContexts.of(null, List.of(CA.certificate())))
                .build();
        ServerTls tls = ServerTls.of(
                TlsLibrary.fastest(),
                IDENTITY,
                List.of(CA.certificate()),
                TlsOptions.of(List.of("TLSv1.3")),
                false,
                List.of(ServerTls.HTTP_2, ServerTls.HTTP_1));
        this.port = server.bindTls(() -> tls).getPort();
    }

    @AfterEach
    void close() {
        client.shutdownNow();
        server.close();
    }

    private CompletableFuture<HttpResponse<String>> start(String method, String path, int bodyBytes) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + path))
                .method(method, BodyPublishers.ofByteArray(new byte[bodyBytes]))
                .build();
        return client.sendAsync(request, BodyHandlers.ofString());
    }

    private HttpResponse<String> send(String method, String path, int bodyBytes) {
        HttpResponse<String> response = start(method, path, bodyBytes).join();
        assertThat(response.version()).isEqualTo(version);
        return response;
    }

    /** Repeats a request that gets no response, and returns the first rejection. */
    private HttpResponse<String> parkUntilRejected(String method, String path, int bodyBytes) {
        while (true) {
            int before = server.parked.size();
            CompletableFuture<HttpResponse<String>> response = start(method, path, bodyBytes);
            await().pollInterval(Duration.ofMillis(5)).until(() -> response.isDone() || server.parked.size() > before);
            if (response.isDone()) {
                assertThat(response.join().statusCode()).isEqualTo(503);
                return response.join();
            }
        }
    }

    private void assertSmallRequestsWork() {
        assertThat(send("GET", "/v1/exact", 0).body()).isEqualTo("\"exact\"");
        assertThat(send("PUT", "/v1/echo/heartbeat", 4096).statusCode()).isEqualTo(200);
        assertThat(send("GET", "/v1/large?size=60000", 0).body()).hasSize(60_000);
    }

    private void releaseParked() {
        server.parked.forEach(reply -> reply.succeed(Responses.TRUE));
    }

    @Test
    void blockingQueriesLeaveRoomForOtherRequests() {
        HttpResponse<String> rejection = parkUntilRejected("GET", "/v1/wait?index=7&tag=" + "x".repeat(32_000), 0);

        assertThat(rejection.body())
                .startsWith("Too many blocking queries at once")
                .contains(LIMIT + " bytes");
        assertThat(server.parked).hasSizeBetween(22, 28);
        assertSmallRequestsWork();
        assertThat(send("PUT", "/v1/echo/value", 200_000).statusCode()).isEqualTo(200);
    }

    @Test
    void largeHeadsHoldTheirMemoryUntilTheResponse() {
        String query = "?tag=" + "x".repeat(120_000);
        assertThat(parkUntilRejected("GET", "/v1/wait" + query, 0).body())
                .startsWith("Too many large requests at once")
                .contains(LIMIT + " bytes");
        assertSmallRequestsWork();

        releaseParked();
        await().until(() -> send("GET", "/v1/exact" + query, 0).statusCode() == 200);
    }

    @Test
    void largeBodiesHoldTheirMemoryUntilTheResponse() {
        assertThat(parkUntilRejected("PUT", "/v1/wait", 200_000).body()).startsWith("Too many large requests at once");
        assertThat(server.parked).hasSizeBetween(18, 21);
        assertThat(send("PUT", "/v1/echo/value", 3_000_000).statusCode())
                .as("a client that is still sending gets the response")
                .isEqualTo(503);
        assertSmallRequestsWork();

        releaseParked();
        await().until(() -> send("PUT", "/v1/echo/value", 200_000).statusCode() == 200);
    }

    @Test
    void limitsQueryParameters() {
        assertThat(send("GET", "/v1/exact?" + "a&".repeat(10_000), 0).statusCode())
                .isEqualTo(200);
        assertThat(send("GET", "/v1/exact?" + "a&".repeat(10_001), 0).body())
                .isEqualTo("Too many query parameters: the limit is 10000");
    }
}
