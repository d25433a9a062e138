package dev.praetor.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.fixture.Run;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Several addresses, and the reuse of connections. */
class FailoverTest {

    private static final String CLOSED = "127.0.0.1:1";
    private static final String WRITE = "PUT /v1/kv/a";

    private final FakeAgent first = new FakeAgent();
    private final FakeAgent second =
            new FakeAgent().respond(WRITE, "true").respond("GET /v1/catalog/datacenters", "[\"dc2\"]");

    @AfterEach
    void close() {
        first.close();
        second.close();
    }

    @Test
    void skipsAnAddressThatRefusesConnections() {
        assertThat(Run.of(CLOSED + ", " + second.address(), "kv", "put", "a", "1")
                        .code())
                .isZero();
        assertThat(Run.of(CLOSED + ",localhost:1", "kv", "put", "a", "1").error())
                .contains("http://" + CLOSED, "http://localhost:1");
        assertThat(Run.of(second.address() + ",", "kv", "put", "a", "1").error())
                .contains("an empty entry");
    }

    @Test
    void sendsNoWriteToAFrozenAgent() throws IOException {
        try (ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThat(Run.of("127.0.0.1:" + frozen.getLocalPort() + "," + second.address(), "kv", "put", "a", "1")
                            .code())
                    .isZero();
            try (Socket received = frozen.accept()) {
                assertThat(new String(received.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        .startsWith("GET ")
                        .doesNotContain("PUT ");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        500 | No cluster leader                                              | true
        500 | rpc error making call: No cluster leader                       | true
        500 | No known Consul servers                                        | true
        429 | slow down                                                      | true
        403 | Permission denied: token with AccessorID 'primary-dc-down' lacks | true
        403 | Permission denied                                              | false
        500 | leadership lost while committing log                           | false
        500 | Invalid key "No cluster leader"                                | false
        504 | gateway timeout                                                | false
        """)
    void repeatsAWriteOnlyIfItHadNoEffect(int status, String body, boolean repeated) {
        first.respond(WRITE, status, body);
        assertThat(Run.of(first.address() + "," + second.address(), "kv", "put", "a", "1")
                        .code())
                .isEqualTo(repeated ? 0 : 1);
        assertThat(second.requests()).hasSize(repeated ? 1 : 0);
    }

    @Test
    void repeatsAReadAndStaysWithTheAddressThatResponded() throws ClientException {
        first.respond("GET /v1/catalog/datacenters", 500, "EOF");
        ConsulClient client = client(first.address() + "," + second.address());
        assertThat(client.get(new Target("/v1/catalog/datacenters")).text()).contains("dc2");
        client.put(new Target("/v1/kv/a")).requireSuccess();
        assertThat(first.requests()).noneMatch(request -> request.startsWith("PUT"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "leave",
                "leave -restart",
                "reload",
                "maint -enable",
                "maint -enable -min-passing=1",
                "services register -name=a"
            })
    void neverChangesAnotherAgentInstead(String command) {
        Run run = Run.of(CLOSED + "," + second.address(), command.split(" ", -1));
        assertThat(run.error()).contains("applies to one agent");
        assertThat(second.requests()).noneMatch(request -> request.startsWith("PUT"));
    }

    @Test
    void reusesAConnectionButNeverRepeatsALostWrite() throws IOException, ClientException {
        Set<Integer> ports = ConcurrentHashMap.newKeySet();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            ports.add(exchange.getRemoteAddress().getPort());
            if (!exchange.getRequestURI().getPath().equals("/v1/kv/a")) {
                exchange.sendResponseHeaders(200, -1);
            }
            exchange.close();
        });
        server.start();
        try {
            String address = "127.0.0.1:" + server.getAddress().getPort();
            ConsulClient client = client(address);
            for (int count = 0; count < 100; count++) {
                client.put(new Target("/v1/kv/b")).requireSuccess();
            }
            // A pause of this process may cost a connection.
            assertThat(ports).hasSizeLessThan(50);

            assertThatThrownBy(() -> client(address + "," + second.address()).put(new Target("/v1/kv/a")))
                    .hasMessageEndingWith("The write may have been applied, so it was not sent again");
            assertThat(second.requests()).isEmpty();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void repeatsAReadIfTheIdleConnectionWasClosed() throws IOException, ClientException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Thread.ofVirtual().start(() -> respondOncePerConnection(server));
            ConsulClient client = client("127.0.0.1:" + server.getLocalPort());
            for (int count = 0; count < 5; count++) {
                assertThat(client.get(new Target("/")).text()).isEqualTo("ok");
            }
        }
    }

    private static void respondOncePerConnection(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                var _ = socket.getInputStream().read(new byte[4096]);
                socket.getOutputStream()
                        .write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok".getBytes(StandardCharsets.US_ASCII));
            } catch (IOException closed) {
                // The test has ended.
            }
        }
    }

    private static ConsulClient client(String addresses) throws ClientException {
        return new ConsulClient(
                Address.parseAll(addresses, false),
                new ClientTls(null, List.of(), "", true),
                ProxySettings.NONE,
                Map.of());
    }
}
