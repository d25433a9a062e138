package dev.praetor.bench.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.subject.Target;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TrialsTest {

    private final List<String> requested = new CopyOnWriteArrayList<>();
    private HttpServer server;

    /** Starts a server that rejects every path except {@code /0} and then closes the connection. */
    @BeforeEach
    void start() throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            requested.add(path);
            if (!path.equals("/0")) {
                exchange.getResponseHeaders().set("Connection", "close");
            }
            exchange.sendResponseHeaders(path.equals("/0") ? 200 : 414, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void continuesAfterRejection() throws Exception {
        Target target = new Target.Remote(server.getAddress());

        Cost cost = new Trials(4, Duration.ZERO).measure(target, number -> Requests.get("/" + number));

        assertThat(requested).containsExactly("/0", "/1", "/2", "/3");
        assertThat(cost.status()).isEqualTo(414);
        assertThat(cost.responded()).isFalse();
        assertThat(cost.nanos()).isPositive();
        assertThat(cost.bytes()).isNaN();
    }
}
