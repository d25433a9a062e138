package dev.praetor.client.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.EndedException;
import dev.praetor.client.Key;
import dev.praetor.client.Keys;
import dev.praetor.client.PraetorException;
import dev.praetor.client.RefusedException;
import dev.praetor.client.UncertainException;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.UnreadableException;
import dev.praetor.client.Versioned;
import dev.praetor.client.http.ClientFixture;
import dev.praetor.client.http.ScriptedServer.ReceivedRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the requests that the key API sends and how it handles each response. */
final class ClientKeysTest {

    record Pool(int size) {}

    private static final Key<Pool> POOL = Key.json("app/pool", Pool.class);

    /** The delay between two rounds of a call. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(250);

    private final ClientFixture fixture = new ClientFixture();
    private final Keys keys = fixture.client.keys();

    @AfterEach
    void close() {
        fixture.close();
    }

    private static String entry(String key, String value, long index) {
        String encoded = Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
        return "{\"LockIndex\":0,\"Key\":\"" + key + "\",\"Flags\":0,\"Value\":\"" + encoded
                + "\",\"CreateIndex\":1,\"ModifyIndex\":" + index + "}";
    }

    private <T> PraetorException failure(CompletableFuture<T> call) {
        try {
            call.join();
        } catch (CompletionException failed) {
            return (PraetorException) failed.getCause();
        }
        throw new AssertionError("it did not fail");
    }

    @Test
    void readsAValueWithItsIndex() throws InterruptedException {
        CompletableFuture<Versioned<Pool>> read =
                fixture.callAsync(() -> keys.read(POOL).orElseThrow());
        ReceivedRequest request = fixture.server.next();
        assertThat(request.method() + " " + request.target()).isEqualTo("GET /v1/kv/app/pool");
        assertThat(request.headers()).containsEntry("x-consul-token", "secret");
        request.respond(200, 9, "[" + entry("app/pool", "{\"size\":8}", 7) + "]");
        assertThat(read.join()).isEqualTo(new Versioned<>(POOL, new Pool(8), 7));
    }

    @Test
    void decodeErrorNamesKeyFieldAndValue() throws InterruptedException {
        CompletableFuture<?> read = fixture.callAsync(() -> keys.get(POOL));
        fixture.server.next().respond(200, 9, "[" + entry("app/pool", "{\"size\":\"many\"}", 7) + "]");
        assertThat(failure(read))
                .isInstanceOf(UnreadableException.class)
                .hasMessage("app/pool: size: expected an integer, got \"many\"");
    }

    @Test
    void listReturnsEmptyMapIfNoKeyMatches() throws InterruptedException {
        CompletableFuture<Map<String, String>> list = fixture.callAsync(() -> keys.list("a/"));
        ReceivedRequest request = fixture.server.next();
        assertThat(request.target()).isEqualTo("/v1/kv/a/?recurse");
        request.respond(404, 9, "");
        assertThat(list.join()).isEmpty();
    }

    @Test
    @DisplayName("deleteAll(\"\") is rejected with a suggested alternative")
    void deleteAllRejectsEmptyPrefix() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> keys.deleteAll(""))
                .withMessageContaining("keys.list(\"\").keySet().forEach(keys::delete)");
    }

    @Test
    @DisplayName("putAll of 129 keys names the limit before anything is sent")
    void putAllRejectsMoreThan128Keys() {
        Map<String, String> many = new TreeMap<>();
        for (int i = 0; i < 129; i++) {
            many.put("many/" + i, "x");
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> keys.putAll(many))
                .withMessage("The transaction has 129 operations; the limit is 128. Nothing was sent.");
    }

    @ParameterizedTest
    @CsvSource({
        "app/colour,/v1/kv/app/colour",
        "a b?&%,/v1/kv/a%20b%3F%26%25",
        "\u00e4,/v1/kv/%C3%A4",
        "a//b,/v1/kv/a%2F%2Fb",
        "../a,/v1/kv/%2E%2E%2Fa",
        "a/.b,/v1/kv/a/.b"
    })
    void keyNamesAreEscaped(String key, String target) throws InterruptedException {
        CompletableFuture<?> read = fixture.callAsync(() -> keys.get(key));
        ReceivedRequest request = fixture.server.next();
        assertThat(request.target()).isEqualTo(target);
        request.respond(404, 9, "");
        read.join();
    }

    @Test
    void replaceReturnsFalseOnConflict() throws InterruptedException {
        Versioned<Pool> seen = new Versioned<>(POOL, new Pool(8), 7);
        CompletableFuture<Boolean> replaced = fixture.callAsync(() -> keys.replace(seen, new Pool(9)));
        // The client has not read this version itself, so it looks for the document to edit.
        fixture.server.next().respond(404, 9, "");
        ReceivedRequest request = fixture.server.next();
        assertThat(request.method() + " " + request.target() + " " + request.body())
                .isEqualTo("PUT /v1/kv/app/pool?cas=7 {\"size\":9}");
        request.respond(200, 9, "false");
        assertThat(replaced.join()).isFalse();
    }

    @Test
    void updateRetriesOnConflict() throws InterruptedException {
        Key<Integer> visits = Key.json("visits", Integer.class);
        CompletableFuture<Integer> now = fixture.callAsync(() -> keys.updateAndGet(visits, 0, count -> count + 1));
        fixture.server.next().respond(404, 3, "");
        ReceivedRequest first = fixture.server.next();
        assertThat(first.target() + " " + first.body()).isEqualTo("/v1/kv/visits?cas=0 1");
        first.respond(200, 4, "false");
        fixture.server.next().respond(200, 4, "[" + entry("visits", "5", 4) + "]");
        ReceivedRequest second = fixture.server.next();
        assertThat(second.target() + " " + second.body()).isEqualTo("/v1/kv/visits?cas=4 6");
        second.respond(200, 5, "true");
        assertThat(now.join()).isEqualTo(6);
    }

    @Test
    void putIsRetriedOnlyIfItHadNoEffect() throws InterruptedException {
        AtomicBoolean done = new AtomicBoolean();
        Supplier<Boolean> put = () -> {
            keys.put("a", "b");
            return done.getAndSet(true);
        };
        CompletableFuture<?> call = fixture.callAsync(put);
        fixture.server.next().respond(500, "", "No cluster leader");
        awaitRetry().respond(200, 9, "true");
        call.join();
        assertThat(done).isTrue();

        CompletableFuture<?> lost = fixture.callAsync(put);
        fixture.server.next().disconnect();
        assertThat(failure(lost))
                .isInstanceOf(UncertainException.class)
                .hasMessageContaining("PUT /v1/kv/a may have been applied");
    }

    /** Advances past the retry delay and returns the retried request. */
    private ReceivedRequest awaitRetry() throws InterruptedException {
        await().atMost(Duration.ofSeconds(60)).until(() -> fixture.thread.isDueWithin(RETRY_DELAY));
        fixture.thread.advance(RETRY_DELAY);
        return fixture.server.next();
    }

    @Test
    void conditionalWriteIsNotRetriedIfResponseIsLost() throws InterruptedException {
        CompletableFuture<Boolean> call = fixture.callAsync(() -> keys.putIfAbsent(POOL, new Pool(1)));
        fixture.server.next().disconnect();
        assertThat(failure(call))
                .isInstanceOf(UncertainException.class)
                .hasMessageEndingWith("Read the key before retrying.");
    }

    @Test
    void timeoutErrorNamesUnreachableAgent() {
        fixture.server.close();
        CompletableFuture<?> call = fixture.callAsync(() -> keys.get("a"));
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            if (fixture.thread.isDueWithin(RETRY_DELAY)) {
                fixture.thread.advance(RETRY_DELAY);
            }
            return call.isDone();
        });
        assertThat(failure(call))
                .isInstanceOf(UnreachableException.class)
                .hasMessage("No agent responded (" + fixture.server.url()
                        + ": connection refused). Start an agent, or set CONSUL_HTTP_ADDR.");
    }

    @Test
    void putIsUncertainIfAgentStopsBeforeResponding() throws InterruptedException {
        CompletableFuture<?> call = fixture.callAsync(() -> {
            keys.put("a", "b");
            return true;
        });
        ReceivedRequest first = fixture.server.next();
        fixture.server.close();
        first.awaitClosed();
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            if (fixture.thread.isDueWithin(RETRY_DELAY)) {
                fixture.thread.advance(RETRY_DELAY);
            }
            return call.isDone();
        });
        assertThat(failure(call)).isInstanceOf(UncertainException.class);
    }

    @Test
    void permissionErrorSuggestsAToken() throws InterruptedException {
        CompletableFuture<?> call = fixture.callAsync(() -> keys.get("a"));
        fixture.server.next().respond(403, "", "Permission denied\n");
        assertThat(failure(call))
                .isInstanceOf(RefusedException.class)
                .hasMessage("GET /v1/kv/a returned 403: Permission denied. Use an ACL token with the required"
                        + " permissions.");
    }

    @Test
    void transactionErrorNamesFailedOperations() throws InterruptedException {
        Versioned<Pool> seen = new Versioned<>(POOL, new Pool(8), 7);
        CompletableFuture<?> call = fixture.callAsync(() -> {
            fixture.client
                    .transaction()
                    .put("a", "b")
                    .unchanged(seen)
                    .delete("c")
                    .commit();
            return true;
        });
        ReceivedRequest request = fixture.server.next();
        assertThat(request.body())
                .contains(
                        "\"Verb\":\"set\"",
                        "\"Value\":\"Yg==\"",
                        "\"Verb\":\"check-index\"",
                        "\"Index\":7",
                        "\"Verb\":\"delete\"");
        request.respond(
                409,
                "",
                "{\"Results\":null,\"Errors\":[{\"OpIndex\":1,\"What\":\"failed index check for key"
                        + " \\\"app/pool\\\"\"}]}");
        assertThat(failure(call))
                .isInstanceOf(RefusedException.class)
                .hasMessage("Nothing was written: unchanged app/pool (failed index check for key \"app/pool\")."
                        + " Read the changed keys again and retry.");
    }

    @Test
    @DisplayName("Cancelling the future of async closes its connection")
    void cancellingTheFutureClosesItsConnection() throws InterruptedException {
        CompletableFuture<?> call = fixture.callAsync(() -> keys.get("a"));
        ReceivedRequest request = fixture.server.next();
        call.cancel(true);
        request.awaitClosed();
    }

    @Test
    @DisplayName("client.datacenter(\"dc2\").keys() targets dc2; the token is not in URLs or toString")
    void datacenterViewAddsDcParameterAndHidesToken() throws InterruptedException {
        CompletableFuture<?> call =
                fixture.callAsync(() -> fixture.client.datacenter("dc2").keys().get("a"));
        ReceivedRequest request = fixture.server.next();
        assertThat(request.target()).isEqualTo("/v1/kv/a?dc=dc2");
        request.respond(404, 9, "");
        call.join();
        assertThat(fixture.client.toString()).contains(fixture.server.url()).doesNotContain("secret");
    }

    @Test
    void consecutiveCallsReuseConnection() throws InterruptedException {
        CompletableFuture<?> first = fixture.callAsync(() -> keys.get("a"));
        ReceivedRequest one = fixture.server.next();
        one.respond(404, 9, "");
        first.join();
        CompletableFuture<?> second = fixture.callAsync(() -> keys.get("a"));
        ReceivedRequest other = fixture.server.next();
        other.respond(404, 9, "");
        second.join();
        assertThat(other.connection()).isSameAs(one.connection());
    }

    @Test
    void closingClientAbortsPendingCalls() throws InterruptedException {
        CompletableFuture<?> call = fixture.callAsync(() -> keys.get("a"));
        ReceivedRequest request = fixture.server.next();
        fixture.client.close();
        request.awaitClosed();
        assertThat(failure(call)).isInstanceOf(EndedException.class);
        assertThatExceptionOfType(EndedException.class).isThrownBy(() -> keys.get("a"));
    }
}
