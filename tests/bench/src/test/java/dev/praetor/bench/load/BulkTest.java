package dev.praetor.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BulkTest {

    private final List<String> tokens = new CopyOnWriteArrayList<>();
    private HttpServer server;

    /** Starts a server that denies the token {@code 50}. */
    @BeforeEach
    void start() throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String token = exchange.getRequestHeaders().getFirst("X-Consul-Token");
            tokens.add(token);
            exchange.sendResponseHeaders(token.equals("50") ? 403 : 200, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void sendsEachRequestOnce() throws Exception {
        Bulk.send(server.getAddress(), 40, BulkTest::request);

        assertThat(tokens)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, 40).mapToObj(Integer::toString).toList());
    }

    @Test
    void stopsAtFirstRejection() {
        assertThatThrownBy(() -> Bulk.send(server.getAddress(), 1_000, BulkTest::request))
                .isInstanceOfSatisfying(
                        RequestRejectedException.class,
                        rejected -> assertThat(rejected.status()).isEqualTo(403));
        assertThat(tokens).hasSizeLessThan(1_000);
    }

    private static byte[] request(int number) {
        return Requests.withToken(Requests.get("/"), Integer.toString(number));
    }
}
