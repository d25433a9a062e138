package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.Service;
import dev.praetor.testing.PraetorTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

@PraetorTest
class BlueGreenTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void switchesOnlyToAHealthyColor(PraetorClient client) {
        client.services().register(Service.named("orders").port(8001).tag("blue"));
        try (BlueGreen router = new BlueGreen(client, "orders")) {
            assertThatThrownBy(() -> BlueGreen.switchTo(client, "orders", BlueGreen.Color.GREEN))
                    .hasMessageContaining("green");

            client.services().register(Service.named("orders").port(8002).tag("green"));
            assertThat(List.of(router.next().port(), router.next().port())).containsOnly(8001);

            BlueGreen.switchTo(client, "orders", BlueGreen.Color.GREEN);
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> router.next().port() == 8002);
        }
    }
}
