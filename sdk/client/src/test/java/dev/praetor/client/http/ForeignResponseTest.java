package dev.praetor.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.praetor.client.Key;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.PraetorException;
import dev.praetor.client.RefusedException;
import dev.praetor.client.UncertainException;
import dev.praetor.client.UnreadableException;
import dev.praetor.client.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests an address that points to a proxy's own pages, a wrong path, or nothing. */
final class ForeignResponseTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ClientFixture fixture = new ClientFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    private static Arguments call(String name, Class<?> after200, Consumer<PraetorClient> call) {
        return arguments(named(name, call), after200);
    }

    static Stream<Arguments> calls() {
        Class<?> write = UncertainException.class;
        Class<?> read = UnreadableException.class;
        return Stream.of(
                call("put", write, client -> client.keys().put("a", "1")),
                call("putIfAbsent", write, client -> client.keys().putIfAbsent(Key.text("a"), "1")),
                call("delete", write, client -> client.keys().delete("a")),
                call("deleteAll", write, client -> client.keys().deleteAll("a")),
                call(
                        "commit",
                        write,
                        client -> client.transaction().put("a", "1").commit()),
                call("get", read, client -> client.keys().get("a")),
                call("list", read, client -> client.keys().list("a")),
                call("instances", read, client -> client.services().instances("a")),
                call("acquire", read, client -> client.locks().acquire("a")));
    }

    private Throwable failure(Consumer<PraetorClient> call, int status, String body) throws InterruptedException {
        CompletableFuture<Throwable> outcome = fixture.callAsync(() -> {
            try {
                call.accept(fixture.client);
                return new AssertionError("the call succeeded");
            } catch (PraetorException failure) {
                return failure;
            }
        });
        fixture.server.next().respond(status, "", body);
        return outcome.join();
    }

    @ParameterizedTest
    @MethodSource("calls")
    void noCallTreatsForeignResponseAsResult(Consumer<PraetorClient> call, Class<?> after200)
            throws InterruptedException {
        assertThat(failure(call, 404, "")).isInstanceOf(RefusedException.class);
        assertThat(failure(call, 409, "conflict")).isInstanceOf(RefusedException.class);
        for (String body : new String[] {"", "{}", "<html>Sign in</html>"}) {
            assertThat(failure(call, 200, body)).isInstanceOf(after200).hasMessageContaining("points to an agent");
        }
    }

    @Test
    void putThrowsIfAgentReturnsFalse() throws InterruptedException {
        assertThat(failure(client -> client.keys().put("a", "1"), 200, "false")).isInstanceOf(RefusedException.class);
    }

    @Test
    void statusIsNotReachable() throws InterruptedException {
        CompletableFuture<PraetorClient.Status> status = fixture.callAsync(fixture.client::status);
        fixture.server.next().respond(200, "", "<html>");

        assertThat(status.join().reachable()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 404})
    void watchKeepsItsValue(int status) throws InterruptedException {
        CompletableFuture<PraetorException> problem = new CompletableFuture<>();
        try (Watch<Optional<String>> watch = fixture.client.keys().watch("a")) {
            watch.onProblem(problem::complete);
            fixture.server.next().respond(200, 7, "[{\"Key\":\"a\",\"Value\":\"MQ==\",\"ModifyIndex\":7}]");
            assertThat(watch.current()).contains("1");
            fixture.thread.advance(Duration.ofSeconds(1));
            fixture.server.next().respond(status, "", "{}");

            assertThat(problem).succeedsWithin(TIMEOUT);
            assertThat(watch.current()).contains("1");
        }
    }

    @Test
    void missingSocketIsSkippedEvenByATransaction(@TempDir Path directory) throws InterruptedException {
        String missing = "unix://" + directory.resolve("none");
        try (PraetorClient client = PraetorClient.builder()
                .addresses(missing, fixture.server.url())
                .timeout(TIMEOUT)
                .build()) {
            CompletableFuture<Boolean> committed =
                    client.async(() -> client.transaction().put("a", "1").tryCommit());
            fixture.server.next().respond(200, "", "{\"Results\":[],\"Errors\":null}");

            assertThat(committed.join()).isTrue();
        }
    }

    @Test
    void invalidTokenIsNeitherSentNorShown() {
        try (PraetorClient client = PraetorClient.builder()
                .addresses(fixture.server.url())
                .token("top\nsecret")
                .timeout(Duration.ofMillis(200))
                .build()) {
            assertThatThrownBy(() -> client.keys().put("a", "1"))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageNotContaining("secret");
        }
    }
}
