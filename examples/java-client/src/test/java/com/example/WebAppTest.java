package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.PraetorClient;
import dev.praetor.testing.PraetorTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@PraetorTest
class WebAppTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    @SuppressWarnings("try") // The applications are reached through service discovery.
    void callsAnotherServiceWhileItIsRegistered(PraetorClient client) throws IOException {
        try (WebApp shop = new WebApp(client, "shop", Optional.of("orders"))) {
            try (WebApp orders = new WebApp(client, "orders", Optional.empty())) {
                await().atMost(TIMEOUT)
                        .ignoreExceptions()
                        .until(() -> getShop(client).equals("shop -> orders"));
            }
            await().atMost(TIMEOUT).until(() -> getShop(client).contains("no healthy instance of orders"));
        }
        assertThat(client.services().list()).doesNotContainKeys("shop", "orders");
    }

    private String getShop(PraetorClient client) throws IOException, InterruptedException {
        URI shop = client.services().instances("shop").get(0).uri("/");
        return http.send(HttpRequest.newBuilder(shop).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
