package dev.praetor.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadBalancerTest {

    @Test
    void countsErrorsAndBrokenConnections() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (LoadBalancer balancer = new LoadBalancer(List.of(server.getAddress()))) {
            server.createContext("/broken", HttpExchange::close);
            server.createContext("/key", exchange -> exchange.sendResponseHeaders(200, -1));
            server.start();

            assertThat(balancer.call(Requests.get("/key"))).isPresent();
            assertThat(balancer.failures()).isZero();

            assertThat(balancer.call(Requests.get("/missing"))).isEmpty();
            assertThat(balancer.call(Requests.get("/broken"))).isEmpty();
            assertThat(balancer.failures()).isEqualTo(2);
        } finally {
            server.stop(0);
        }
    }
}
