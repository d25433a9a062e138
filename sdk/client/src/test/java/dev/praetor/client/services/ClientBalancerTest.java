package dev.praetor.client.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.Balancer;
import dev.praetor.client.Balancing;
import dev.praetor.client.Instance;
import dev.praetor.client.NoInstanceException;
import dev.praetor.client.Pick;
import dev.praetor.client.http.ClientFixture;
import dev.praetor.client.http.ScriptedServer.ReceivedRequest;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests a balancer together with its watch. */
final class ClientBalancerTest {

    private static final String ENTRY_A = entry("a", "10.0.0.1");
    private static final String ENTRY_B = entry("b", "10.0.0.2");

    private final ClientFixture fixture = new ClientFixture();
    private final Balancer orders = fixture.client.services().balancer("orders", Balancing.LEAST_IN_FLIGHT);

    @AfterEach
    void close() {
        fixture.close();
    }

    /** Returns a health/service entry whose service has no address of its own. */
    private static String entry(String id, String node) {
        return "{\"Node\":{\"Address\":\"" + node + "\"},\"Service\":{\"ID\":\"" + id
                + "\",\"Service\":\"orders\",\"Tags\":[\"v1\"],\"Address\":\"\",\"Port\":80,\"Meta\":null,\"Weights\":{\"Passing\":1,\"Warning\":1}},\"Checks\":[]}";
    }

    @Test
    @DisplayName("1,000 picks cost two requests")
    void thousandPicksCostTwoRequests() throws InterruptedException {
        ReceivedRequest first = fixture.server.next();
        assertThat(first.target()).isEqualTo("/v1/health/service/orders?passing");
        first.respond(200, 7, "[" + ENTRY_A + "," + ENTRY_B + "]");
        for (int i = 0; i < 1_000; i++) {
            try (Pick pick = orders.pick()) {
                assertThat(pick.uri("/orders/7").toString()).matches("http://10\\.0\\.0\\.[12]:80/orders/7");
            }
        }
        ReceivedRequest second = fixture.server.next();
        assertThat(second.target()).isEqualTo("/v1/health/service/orders?passing&index=7&wait=60s");
        // The next request must follow from this response. The picks must not have sent one.
        second.respond(200, 8, "[" + ENTRY_B + "]");
        fixture.thread.advance(Duration.ofSeconds(1));
        assertThat(fixture.server.next().target()).endsWith("index=8&wait=60s");
        assertThat(orders.next().host()).isEqualTo("10.0.0.2");
    }

    @Test
    @DisplayName("The in-flight count returns to 0 after success, exception, cancellation and timeout")
    void inFlightCountIsReleasedOnEveryOutcome() throws InterruptedException {
        fixture.server.next().respond(200, 7, "[" + ENTRY_A + "," + ENTRY_B + "]");
        CompletableFuture<String> held = new CompletableFuture<>();
        Instance[] busy = new Instance[1];
        var unused = orders.call(instance -> {
            busy[0] = instance;
            return held;
        });
        Instance idle = orders.next();
        assertThat(idle).isNotEqualTo(busy[0]);

        assertThat(orders.call(instance -> CompletableFuture.completedFuture(instance))
                        .join())
                .isEqualTo(idle);
        assertThatIllegalStateException()
                .isThrownBy(() -> orders.call(instance -> {
                    throw new IllegalStateException("before it began");
                }));
        assertThat(orders.call(instance -> CompletableFuture.failedFuture(new IllegalStateException("later"))))
                .isCompletedExceptionally();
        orders.call(instance -> new CompletableFuture<String>()).cancel(true);
        CompletableFuture<String> late =
                orders.call(instance -> new CompletableFuture<String>().orTimeout(1, TimeUnit.MILLISECONDS));
        await().until(late::isDone);

        // A leaked in-flight count would make the instances equally busy, and either could be picked.
        for (int i = 0; i < 10; i++) {
            assertThat(orders.next()).isEqualTo(idle);
        }
        held.complete("done");
        assertThat(orders.call(CompletableFuture::completedFuture).join()).isIn(idle, busy[0]);
    }

    @Test
    void skipsInstanceThatRefusesConnections() throws InterruptedException {
        fixture.server.next().respond(200, 7, "[" + ENTRY_A + "," + ENTRY_B + "]");
        Instance[] refused = new Instance[1];
        CompletableFuture<String> call = orders.call(instance -> {
            refused[0] = instance;
            return CompletableFuture.failedFuture(new CompletionException(new ConnectException()));
        });
        assertThat(call).isCompletedExceptionally();
        for (int i = 0; i < 10; i++) {
            assertThat(orders.next()).isNotEqualTo(refused[0]);
        }
    }

    @Test
    void usesFallbackIfNoInstanceIsKnown() throws InterruptedException {
        Balancer withFallback = orders.orElse(Instance.at("orders.internal", 8080));
        fixture.server.next().respond(200, 7, "[]");
        assertThat(withFallback.next().host()).isEqualTo("orders.internal");
    }

    @Test
    void failedPicksSendNoRequest() throws InterruptedException {
        fixture.server.next().respond(200, 7, "[]");
        ReceivedRequest blocking = fixture.server.next();
        CompletableFuture<Instance> next = fixture.callAsync(orders::next);
        assertThat(next)
                .failsWithin(Duration.ofSeconds(60))
                .withThrowableThat()
                .withCauseInstanceOf(NoInstanceException.class)
                .withMessageContaining("There is no healthy instance of orders. Check its name and its health checks");
        // The next request must follow from this response.
        blocking.respond(200, 8, "[" + ENTRY_B + "]");
        fixture.thread.advance(Duration.ofSeconds(1));
        assertThat(fixture.server.next().target()).endsWith("index=8&wait=60s");
    }

    @Test
    void firstPickWaitsAtMostOneCallTimeout() throws InterruptedException {
        ReceivedRequest unanswered = fixture.server.next();
        CompletableFuture<Instance> next = fixture.callAsync(orders::next);
        fixture.thread.advance(Duration.ofSeconds(6));
        assertThat(next)
                .failsWithin(Duration.ofSeconds(60))
                .withThrowableThat()
                .withCauseInstanceOf(NoInstanceException.class)
                .withMessageContaining("The cluster is unreachable. Use orElse");
        unanswered.awaitClosed();
        assertThatExceptionOfType(NoInstanceException.class).isThrownBy(orders::next);
    }
}
