package dev.praetor.interop.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.Check;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Registration;
import dev.praetor.client.Service;
import dev.praetor.spring.LiveProperties;
import dev.praetor.testing.PraetorTest;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.gateway.config.GatewayProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

@PraetorTest
final class GatewayTest {

    @EnableAutoConfiguration
    static final class Gateway {}

    @RegisterExtension
    final Applications applications = new Applications();

    private static String route(String path) {
        return """
            spring.cloud.gateway.server.webflux.routes:
              - id: orders
                uri: lb://orders
                predicates: [Path=%s/**]
            """.formatted(path);
    }

    private static void awaitResponse(RestClient gateway, String path, String expected) {
        await().ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(gateway.get().uri(path).retrieve().body(String.class))
                                .isEqualTo(expected));
    }

    @Test
    void routesFollowTheKeysAndTheCatalog(PraetorClient client) throws IOException {
        client.keys().put("app/application.yml", route("/v1"));
        applications.instance(client, Service.named("orders"), "orders");
        AtomicBoolean ready = new AtomicBoolean();
        Registration starting =
                applications.instance(client, Service.named("stock").check(Check.heartbeat(ready::get)), "stock");
        await().until(() -> client.services().list().containsKey("stock"));
        ConfigurableApplicationContext context = applications.run(
                Gateway.class,
                "spring.config.import=praetor:app/",
                "spring.main.web-application-type=reactive",
                "spring.cloud.gateway.enabled=true",
                "spring.cloud.gateway.server.webflux.enabled=true",
                "spring.cloud.gateway.server.webflux.discovery.locator.enabled=true");
        RestClient gateway =
                RestClient.create("http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port"));
        awaitResponse(gateway, "/v1/quote", "orders/v1/quote");
        awaitResponse(gateway, "/orders/quote", "orders/quote");

        // The list of services does not change here.
        ready.set(true);
        starting.sendHeartbeat();
        awaitResponse(gateway, "/stock/count", "stock/count");
        applications.instance(client, Service.named("billing"), "billing");
        awaitResponse(gateway, "/billing/total", "billing/total");

        client.keys().put("app/application.yml", route("/v2"));
        awaitResponse(gateway, "/v2/quote", "orders/v2/quote");
        awaitResponse(gateway, "/stock/count", "stock/count");
        assertThat(context.getBean("praetorCloudRefresh", LiveProperties.class)
                        .isLive("spring.cloud.gateway.server.webflux.routes[0].predicates[0]"))
                .isTrue();

        client.keys().put("app/application.yml", route("/v3").replace("Path=", "Paht="));
        MeterRegistry meters = context.getBean(MeterRegistry.class);
        await().until(() -> meters.get("praetor.config.invalid").gauge().value() == 1);
        // Gateway finds a new service only if all of its routes are valid again.
        applications.instance(client, Service.named("mail"), "mail");
        awaitResponse(gateway, "/mail/inbox", "mail/inbox");
        awaitResponse(gateway, "/v2/quote", "orders/v2/quote");

        client.keys().put("app/application.yml", "unused: 1");
        await().until(() -> context.getBean(GatewayProperties.class).getRoutes().isEmpty());
    }
}
