package dev.praetor.interop.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.PraetorClient;
import dev.praetor.testing.PraetorServer;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;
import reactor.core.publisher.Flux;

/** A gateway whose token has only the permissions that the manual lists. */
final class NarrowTokenTest {

    private static final String RULES = """
        service "shop" { policy = "write" }
        service "orders" { policy = "read" }
        service "listed" { policy = "read" }
        node_prefix "" { policy = "read" }
        """;

    @EnableAutoConfiguration
    static final class Gateway {}

    @RegisterExtension
    final Applications applications = new Applications();

    @Test
    void keepsItsInstancesThroughArbitraryLookupsAndAnOutage() throws IOException {
        PraetorServer server = applications.closeLater(PraetorServer.create()
                .withAccessControl("11111111-2222-3333-4444-555555555555")
                .start());
        PraetorClient admin = server.client();
        admin.acl().putPolicy("shop", RULES);
        String token =
                admin.acl().createToken("shop", Duration.ofHours(1), "shop").secretId();
        for (String name : new String[] {"orders", "hidden", "listed"}) {
            // A client's registrations would end with the server.
            server.register(
                    name, applications.server(exchange -> name + exchange.getRequestURI()), Duration.ofHours(1));
        }
        ConfigurableApplicationContext shop = applications.run(
                Gateway.class,
                "spring.application.name=shop",
                "praetor.addresses=" + server.uri(),
                "praetor.token=" + token,
                "praetor.service.drain=0s",
                "spring.main.web-application-type=reactive",
                "spring.cloud.gateway.enabled=true",
                "spring.cloud.gateway.server.webflux.enabled=true",
                "spring.cloud.gateway.server.webflux.discovery.locator.enabled=true",
                "spring.cloud.discovery.client.simple.instances.listed[0].uri=http://127.0.0.1:81");
        RestClient gateway =
                RestClient.create("http://127.0.0.1:" + shop.getEnvironment().getProperty("local.server.port"));
        await().ignoreExceptions()
                .until(() -> gateway.get().uri("/orders/quote").retrieve().body(String.class), "orders/quote"::equals);
        DiscoveryClient discovery = shop.getBean(DiscoveryClient.class);
        await().until(() -> discovery.getInstances("shop").size() == 1);
        await().untilAsserted(() ->
                assertThat(discovery.getServices()).containsExactlyInAnyOrder("listed", "orders", "shop"));
        assertThat(discovery.getInstances("hidden")).isEmpty();

        assertThat(discovery.getInstances("listed"))
                .extracting(ServiceInstance::getPort)
                .containsExactly(81);

        ReactiveDiscoveryClient reactive = shop.getBean(ReactiveDiscoveryClient.class);
        assertThat(Flux.fromStream(IntStream.range(0, 140).mapToObj(number -> "unknown-" + number))
                        .flatMap(reactive::getInstances)
                        .collectList()
                        .block())
                .isEmpty();
        server.close();
        assertThat(discovery.getInstances("orders")).hasSize(1);
        assertThat(gateway.get().uri("/orders/quote").retrieve().body(String.class))
                .isEqualTo("orders/quote");
    }
}
