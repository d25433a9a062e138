package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.testing.PraetorServer;
import dev.praetor.testing.PraetorTest;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@PraetorTest(property = "consul.port", command = "kv put config/greeting/text hello")
@QuarkusTest
class OrdersTest {

    @Inject
    Orders orders;

    @Test
    void readsGreetingFromKey() {
        assertThat(orders.greeting()).isEqualTo("hello");
    }

    @Test
    void findsHealthyInstancesOfPayments(PraetorServer server) {
        server.register("payments", 8081, Duration.ofMinutes(1));
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() ->
                        assertThat(orders.payments().await().indefinitely()).containsExactly("127.0.0.1:8081"));
        server.clock().advance(Duration.ofMinutes(2));
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() ->
                        assertThat(orders.payments().await().indefinitely()).isEmpty());
    }
}
