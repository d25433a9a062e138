package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.socket.LingeringInput;
import dev.praetor.base.tls.ServerTls;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TlsLibrary;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Responses that close the connection before the request body arrives. Many clients write the head and body separately
 * and only then read. A server that closes immediately resets the connection, and they report the reset instead of the
 * response.
 */
@Tag("slow")
final class EarlyResponseTest {
    private static final String HEAD = "PUT /v1/echo/a HTTP/1.1\r\nHost: x\r\nContent-Length: 4000000\r\n\r\n";

    private final TestServer server = new TestServer();

    @AfterEach
    void stop() {
        server.close();
    }

    /**
     * Returns the response to a head. The body is sent after the response ends, which fails if the connection was
     * reset.
     */
    private static String responseBeforeBody(InetSocketAddress address, String head) throws IOException {
        try (RawClient client = new RawClient(address)) {
            String response = client.send(head).readAll();
            client.sendOrFail(new byte[4_000_000]);
            return response;
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /v1/echo/a%ZZ | Content-Length: 4000000                   | 400
        /v1/echo/a    | Content-Length: 4000000~Expect: foo       | 417
        /v1/echo/a    | Transfer-Encoding: gzip                   | 501
        /v1/exact     | Content-Length: 4000000                   | 405
        /v1/exact     | Content-Length: 2~Connection: close       | 405
        /v1/nothing   | Transfer-Encoding: chunked                | 404
        /v1/small/a   | Content-Length: 4000000                   | 413
        /v1/echo/a    | Content-Length: 9000000                   | 413
        """)
    void drainsTheBodyOfARejectedRequest(String target, String headers, int status) throws IOException {
        String head = "PUT " + target + " HTTP/1.1~Host: x~" + headers + "~~";

        assertThat(responseBeforeBody(server.address, head.replace("~", "\r\n")))
                .startsWith("HTTP/1.1 " + status);
    }

    @Test
    void drainsPlainHttpOnTheHttpsPort() throws IOException, TlsException {
        ServerTls tls = ServerTls.of(TlsLibrary.fastest(), null, List.of(), List.of("TLSv1.3"), List.of(), false);

        assertThat(responseBeforeBody(server.bindTls(() -> tls), HEAD)).endsWith("to an HTTPS server.\n");
    }

    @Test
    void drainsTheRequestOfAClientWithTooManyConnections() throws IOException {
        List<RawClient> clients = fillConnectionLimit();
        try {
            // Connect sequentially, more often than the linger limit, so each connection must release its permit.
            for (int i = 0; i < HttpServer.MAX_REJECTED + 10; i++) {
                assertThat(responseBeforeBody(server.address, HEAD)).startsWith("HTTP/1.1 429");
            }
        } finally {
            clients.forEach(RawClient::close);
        }
    }

    @Test
    void closesOnAClientThatNeverStopsSending() {
        try (RawClient client = server.connect()) {
            assertThat(client.send("hello\r\n\r\n").readAll()).startsWith("HTTP/1.1 400");

            await().atMost(LingeringInput.MAX_DURATION.multipliedBy(6)).until(() -> isReset(client));
        }
    }

    private static boolean isReset(RawClient client) {
        try {
            client.sendOrFail(new byte[1]);
            return false;
        } catch (IOException reset) {
            return true;
        }
    }

    private List<RawClient> fillConnectionLimit() {
        int limit = HttpSettings.defaults().maxConnectionsPerClient();
        List<RawClient> clients = new ArrayList<>();
        for (int i = 0; i < limit; i++) {
            clients.add(server.connect().send("GET /v1/wait?index=7 HTTP/1.1\r\nHost: x\r\n\r\n"));
        }
        await().until(() -> server.parked.size() == limit);
        return clients;
    }
}
