package com.example;

import static dev.praetor.testing.PraetorAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.PraetorClient;
import dev.praetor.testing.PraetorServer;
import dev.praetor.testing.PraetorTest;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;

@PraetorTest(property = "spring.cloud.consul.port", command = "kv put config/orders/greeting/text hello")
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
class ApplicationTest {

    @Autowired
    Application application;

    @Test
    void registersItself(PraetorServer server) {
        // The server runs the application's health check every ten seconds.
        server.clock().advance(Duration.ofSeconds(10));
        assertThat(server).within(Duration.ofSeconds(20)).hasHealthyService("orders");
    }

    @Test
    void reloadsConfiguration(PraetorClient client) {
        assertThat(application.greeting()).isEqualTo("hello");
        client.keys().put("config/orders/greeting/text", "good morning");
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(application.greeting()).isEqualTo("good morning"));
    }

    @Test
    void findsHealthyInstancesOfPayments(PraetorServer server) {
        server.register("payments", 8081, Duration.ofMinutes(1));
        assertThat(application.payments()).hasSize(1);
        server.clock().advance(Duration.ofMinutes(2));
        assertThat(application.payments()).isEmpty();
    }
}
