package com.example;

import static dev.praetor.testing.PraetorAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.PraetorClient;
import dev.praetor.testing.PraetorServer;
import dev.praetor.testing.PraetorTest;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@PraetorTest(
        property = "consul.client.defaultZone=127.0.0.1:{port}",
        command = "kv put config/orders/greeting.text hello")
@MicronautTest
class ApplicationTest {

    @Inject
    Application application;

    @Test
    void registersItself(PraetorServer server) {
        assertThat(server).within(Duration.ofSeconds(20)).hasHealthyService("orders");
    }

    @Test
    void reloadsConfiguration(PraetorClient client) {
        assertThat(application.greeting()).isEqualTo("hello");
        client.keys().put("config/orders/greeting.text", "good morning");
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(application.greeting()).isEqualTo("good morning"));
    }

    @Test
    void findsHealthyInstancesOfPayments(PraetorServer server) {
        server.register("payments", 8081, Duration.ofMinutes(1));
        assertThat(application.payments().block()).hasSize(1);
        server.clock().advance(Duration.ofMinutes(2));
        assertThat(application.payments().block()).isEmpty();
    }
}
