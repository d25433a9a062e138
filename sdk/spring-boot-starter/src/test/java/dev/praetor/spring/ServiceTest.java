package dev.praetor.spring;

import static dev.praetor.testing.PraetorAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.build.Ports;
import dev.praetor.client.Instance;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Service;
import dev.praetor.testing.PraetorServer;
import dev.praetor.testing.PraetorTest;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;

/** Registration, load balancing, health and metrics of running applications. */
@Tag("slow")
@PraetorTest
final class ServiceTest {

    private static final String DETAILS = "management.endpoint.health.show-details=always";

    private final List<HttpServer> backends = new ArrayList<>();

    @AfterEach
    void stop() {
        backends.forEach(backend -> backend.stop(0));
    }

    /** Registers an instance that responds with its name and the URI that it received. */
    private int backend(PraetorClient client, String service, String name, String tag) throws IOException {
        HttpServer backend = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        backends.add(backend);
        backend.createContext("/", exchange -> {
            byte[] body = (name + exchange.getRequestURI()).getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        backend.start();
        int port = backend.getAddress().getPort();
        client.services().register(Service.named(service).port(port).tag(tag));
        return port;
    }

    private static String get(RestClient rest, String uri) {
        return rest.get().uri(URI.create(uri)).retrieve().body(String.class);
    }

    /** Returns a map, because the order of the fields depends on the version of Spring Boot. */
    private static Map<String, Object> health(ConfigurableApplicationContext context, String path) {
        String port = context.getEnvironment().getProperty("local.server.port");
        return JsonParserFactory.getJsonParser()
                .parseMap(get(RestClient.create(), "http://127.0.0.1:" + port + "/actuator/health" + path));
    }

    @Test
    void registrationFollowsAvailabilityAndEndsBeforeTheWebServerStops(PraetorServer server, PraetorClient client) {
        ConfigurableApplicationContext context = TestApplication.runWeb(
                "spring.application.name=shop",
                "praetor.service.tags=blue",
                "praetor.service.meta.zone=a",
                "praetor.service.heartbeat=1h",
                "praetor.service.drain=1h",
                DETAILS);
        Thread closing = new Thread(context::close);
        try {
            int port = context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
            assertThat(server).within(Duration.ofMinutes(1)).hasHealthyService("shop");
            assertThat(client.services().instances("shop"))
                    .containsExactly(new Instance(
                            "shop-127.0.0.1-" + port, "127.0.0.1", port, Set.of("blue"), Map.of("zone", "a"), 1));
            await().untilAsserted(() -> assertThat(health(context, "/praetor"))
                    .containsEntry("status", "UP")
                    .containsKey("details"));

            AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
            assertThat(server)
                    .within(Duration.ofMinutes(1))
                    .hasNoHealthyService("shop")
                    .hasService("shop");
            AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
            assertThat(server).within(Duration.ofMinutes(1)).hasHealthyService("shop");
            AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
            assertThat(server).within(Duration.ofMinutes(1)).hasNoHealthyService("shop");
            assertThat(context.getBean(MeterRegistry.class)
                            .get("praetor.client.requests")
                            .tags("endpoint", "/v1/agent/service", "status", "200")
                            .timer()
                            .count())
                    .isPositive();

            closing.start();
            assertThat(server).within(Duration.ofMinutes(1)).hasNoService("shop");
            assertThatThrownBy(() -> get(RestClient.create(), "http://127.0.0.1:" + port + "/unknown"))
                    .hasMessageContaining("404");
        } finally {
            // Ends the drain.
            closing.interrupt();
            await().until(() -> !closing.isAlive());
            context.close();
        }
    }

    @Test
    void applicationIsUpAndReadyWhileTheAgentHangs() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                ConfigurableApplicationContext context = TestApplication.runWeb(
                        "spring.application.name=shop",
                        "praetor.addresses=127.0.0.1:" + silent.getLocalPort(),
                        "praetor.timeout=200ms",
                        DETAILS)) {
            await().untilAsserted(() -> assertThat(health(context, "/praetor"))
                    .containsEntry("status", "UNKNOWN")
                    .extractingByKey("details", InstanceOfAssertFactories.MAP)
                    .containsEntry("reachable", false));
            assertThat(health(context, "")).containsEntry("status", "UP");
        }
    }

    @Test
    void restClientBalancesAcrossTheSelectedInstances(PraetorServer server) throws IOException {
        try (PraetorClient client =
                        PraetorClient.builder().timeout(Duration.ofMinutes(1)).build();
                ConfigurableApplicationContext context = TestApplication.runWeb(
                        "spring.config.import=optional:praetor:app/", "praetor.service.register=false")) {
            RestClient rest = context.getBean(RestClient.Builder.class).build();
            int port = backend(client, "order_api", "a", "blue");
            backend(client, "order_api", "b", "green");
            server.register("order_api", Ports.free(1).get(0), Duration.ofHours(1));
            await().until(() -> client.services().instances("order_api").size() == 3);

            assertThat(Stream.generate(() -> get(rest, "http://order_api/x%2Fy?q=a%26b"))
                            .limit(6))
                    .containsOnly("a/x%2Fy?q=a%26b", "b/x%2Fy?q=a%26b");
            assertThat(get(rest, "http://127.0.0.1:" + port + "/direct")).isEqualTo("a/direct");
            assertThatThrownBy(() -> get(rest, "http://nobody/"))
                    .isInstanceOf(ResourceAccessException.class)
                    .hasMessageContainingAll("no healthy instance of nobody", "praetor.discovery.exclude");

            for (Map.Entry<String, String> selected :
                    Map.of("blue", "a/", "green", "b/").entrySet()) {
                List<ConfigChangedEvent> events = context.getBean(TestApplication.class).events;
                events.clear();
                client.keys().put("app/praetor/discovery/services/order_api/tags", selected.getKey());
                await().until(() -> !events.isEmpty());
                assertThat(Stream.generate(() -> get(rest, "http://order_api/")).limit(4))
                        .containsOnly(selected.getValue());
            }
            await().untilAsserted(() -> assertThat(context.getBean(MeterRegistry.class)
                            .get("praetor.config.changes")
                            .tag("result", "applied")
                            .functionCounter()
                            .count())
                    .isEqualTo(2));

            client.request("PUT", "/v1/agent/service/register", """
                {"Name": "busy", "Port": %d, "Check": {"TTL": "1h", "Status": "warning"}}\
                """.formatted(port));
            assertThat(server).within(Duration.ofMinutes(1)).hasService("busy");
            assertThatThrownBy(() -> get(rest, "http://busy/")).hasMessageContaining("no healthy instance of busy");
            client.keys().put("app/praetor/discovery/include-warning", "true");
            await().ignoreExceptions().until(() -> get(rest, "http://busy/").equals("a/"));
        }
    }
}
