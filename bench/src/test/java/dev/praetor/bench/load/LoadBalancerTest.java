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
    void countsErrorsAndBrokenConnectionsExceptOnDisabledAgents() throws IOException {
        HttpServer healthy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        HttpServer leaving = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (LoadBalancer balancer = new LoadBalancer(List.of(healthy.getAddress(), leaving.getAddress()))) {
            healthy.createContext("/broken", HttpExchange::close);
            healthy.createContext("/key", exchange -> exchange.sendResponseHeaders(200, -1));
            leaving.createContext("/key", exchange -> {
                balancer.enable(healthy.getAddress());
                balancer.disable(leaving.getAddress());
                exchange.close();
            });
            healthy.start();
            leaving.start();
            balancer.disable(healthy.getAddress());

            assertThat(balancer.call(Requests.get("/key"))).isPresent();
            assertThat(balancer.failures()).isZero();

            assertThat(balancer.call(Requests.get("/missing"))).isEmpty();
            assertThat(balancer.call(Requests.get("/broken"))).isEmpty();
            assertThat(balancer.failures()).isEqualTo(2);
        } finally {
            healthy.stop(0);
            leaving.stop(0);
        }
    }
}
