package dev.praetor.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.Instance;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.Watch;
import dev.praetor.client.core.ClientBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests what a caller learns when a call or watch gets no usable response. */
final class CallFailuresTest {
    private final ClientFixture fixture = new ClientFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void timeoutOfTheLastAttemptDoesNotHideTheCause() throws InterruptedException {
        CompletableFuture<?> call =
                fixture.callAsync(() -> fixture.client.keys().get("a"));
        fixture.server.next().respond(500, "", "No cluster leader");
        await().until(() -> fixture.thread.isDueWithin(Duration.ofMillis(250)));
        fixture.thread.advance(Duration.ofSeconds(5));

        assertThatThrownBy(call::join)
                .cause()
                .isInstanceOf(UnreachableException.class)
                .hasMessageContaining("No cluster leader")
                .hasMessageNotContaining("Start an agent");
    }

    @Test
    void firstValueOfAWatchTimesOutLikeACall() throws InterruptedException {
        Watch<Optional<String>> watch = fixture.client.keys().watch("a");
        fixture.server.next();
        fixture.thread.advance(Duration.ofSeconds(5));
        assertThatThrownBy(watch::current)
                .isInstanceOf(UnreachableException.class)
                .hasMessageContaining(fixture.server.url());

        fixture.thread.advance(Duration.ofSeconds(1));
        fixture.server.next().respond(404, 1, "");
        await().ignoreExceptions().until(() -> watch.current().isEmpty());
    }

    @Test
    void staleWatchAcceptsInstancesWithoutALeader() throws InterruptedException {
        Watch<List<Instance>> watch = fixture.client.stale().services().watch("web");
        ScriptedServer.ReceivedRequest query = fixture.server.next();
        query.respond(200, "X-Consul-Index: 1\r\nX-Consul-KnownLeader: false\r\n", "[{\"Service\":{\"ID\":\"w\"}}]");

        assertThat(query.target()).isEqualTo("/v1/health/service/web?passing&stale");
        assertThat(watch.current()).extracting(Instance::id).containsExactly("w");
    }

    @Test
    void errorsHideTokens() throws InterruptedException {
        CompletableFuture<?> call = fixture.callAsync(() -> fixture.client.acl().token("hunter2"));
        fixture.server.next().respond(400, "", "X-Consul-Token: secret, {\"SecretID\": \"hunter3\"}");

        assertThatThrownBy(call::join)
                .hasMessageContaining("returned 400")
                .hasMessageNotContainingAny("secret", "hunter2", "hunter3");
    }

    @Test
    void sendsBasicAuthenticationFromTheEnvironment() throws InterruptedException {
        Map<String, String> variables = Map.of("CONSUL_HTTP_ADDR", fixture.server.url(), "CONSUL_HTTP_AUTH", "me:pw");
        try (PraetorClient client = new ClientBuilder(variables).build()) {
            client.keys().watch("a");
            assertThat(fixture.server.next().headers()).containsEntry("authorization", "Basic bWU6cHc=");
        }
    }

    @Test
    void takesSeveralAddressesFromTheEnvironment() throws InterruptedException {
        Map<String, String> variables = Map.of("CONSUL_HTTP_ADDR", "unix:///nonexistent, " + fixture.server.url());
        try (PraetorClient client = new ClientBuilder(variables).build()) {
            client.keys().watch("a");
            assertThat(fixture.server.next().headers()).containsKey("host");
        }
    }
}
