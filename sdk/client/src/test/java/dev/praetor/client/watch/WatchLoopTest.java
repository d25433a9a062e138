package dev.praetor.client.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.PraetorException;
import dev.praetor.client.RefusedException;
import dev.praetor.client.http.Address;
import dev.praetor.client.http.Addresses;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Exchanges;
import dev.praetor.client.http.Futures;
import dev.praetor.client.http.MetricsReporter;
import dev.praetor.client.http.Reachability;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.ScriptedServer;
import dev.praetor.client.http.ScriptedServer.ReceivedRequest;
import dev.praetor.client.http.SendGate;
import dev.praetor.client.http.Token;
import dev.praetor.client.http.Transport;
import dev.praetor.client.http.TransportSettings;
import dev.praetor.client.http.Transports;
import dev.praetor.client.time.ManualClientThread;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the watch loop against an agent that misbehaves, stalls, disconnects and restarts. Uses a manual clock. */
final class WatchLoopTest {

    private static final Duration MAX_BACKOFF = Duration.ofSeconds(20);

    private final ScriptedServer server = new ScriptedServer();
    private final ManualClientThread thread = new ManualClientThread();
    private final Iterator<String> tokens = List.of("old", "new", "new", "new").iterator();
    private final AtomicInteger sent = new AtomicInteger();
    private int received;
    private final Transport tcp = new Transports(TransportSettings.DEFAULT, Runnable::run);
    private final Transport counted = new Transport() {
        @Override
        public CompletableFuture<AgentResponse> send(Address address, Request request, String token, SendGate gate) {
            sent.incrementAndGet();
            return tcp.send(address, request, token, gate);
        }

        @Override
        public void close() {
            tcp.close();
        }
    };
    private final Exchanges exchanges =
            new Exchanges(thread, counted, new Token(tokens::next, Runnable::run), MetricsReporter.NONE);
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final Agents agents = new Agents(
            thread,
            exchanges,
            new Addresses(List.of(Address.parse(server.url()))),
            new Reachability(thread),
            Duration.ofSeconds(5));
    private final WatchLoop loop = new WatchLoop(
            agents,
            new WatchQuery("/v1/kv/a", WatchQuery.CursorType.INDEX),
            new Backoff(MAX_BACKOFF, new Random(1)),
            (request, response) -> {});

    @AfterEach
    void close() {
        exchanges.close();
        thread.close();
        server.close();
    }

    private void begin() {
        thread.execute(() -> {
            loop.add(new WatchLoopListener() {
                @Override
                public void onResponse(AgentResponse response) {
                    events.add(response.status() + " " + response.text());
                }

                @Override
                public boolean awaitsWrite(String key) {
                    return true;
                }

                @Override
                public void onWarning(PraetorException problem) {
                    events.add("warned: " + problem.getMessage());
                }

                @Override
                public void onEnd(PraetorException reason) {
                    events.add("ended: " + (reason instanceof RefusedException) + " " + reason.getMessage());
                }
            });
            loop.poll();
        });
    }

    private String events() throws InterruptedException {
        return events.poll(60, TimeUnit.SECONDS);
    }

    private ReceivedRequest next() throws InterruptedException {
        received++;
        return server.next();
    }

    /** Advances the clock until the next request is sent. Advancing further would time it out. */
    private ReceivedRequest advanceUntilRequest() throws InterruptedException {
        while (hasNoNewRequest()) {
            thread.advance(Duration.ofMillis(100));
        }
        return next();
    }

    private boolean hasNoNewRequest() {
        return sent.get() == received;
    }

    /** Completes the initial read and returns the blocking query that follows. */
    private ReceivedRequest startBlockingQuery(long index) throws InterruptedException {
        begin();
        ReceivedRequest first = next();
        assertThat(first.target()).isEqualTo("/v1/kv/a");
        first.respond(200, index, "one");
        assertThat(events()).isEqualTo("200 one");
        ReceivedRequest second = advanceUntilRequest();
        assertThat(second.target()).isEqualTo("/v1/kv/a?index=" + index + "&wait=60s");
        return second;
    }

    @Test
    void reportsChange() throws InterruptedException {
        startBlockingQuery(7).respond(200, 9, "two");
        assertThat(events()).isEqualTo("200 two");
        assertThat(advanceUntilRequest().target()).endsWith("index=9&wait=60s");
    }

    private CompletableFuture<Boolean> write() {
        CompletableFuture<Boolean> visible = new CompletableFuture<>();
        thread.execute(() -> Futures.whenDone(loop.onWrite(List.of("a")), (done, failure) -> visible.complete(done)));
        return visible;
    }

    @Test
    void writesDuringARefreshShareTheNextOne() throws InterruptedException {
        startBlockingQuery(7);
        CompletableFuture<Boolean> first = write();
        ReceivedRequest running = next();
        List<CompletableFuture<Boolean>> later = List.of(write(), write());
        thread.settle();
        assertThat(hasNoNewRequest()).isTrue();

        running.respond(200, 8, "two");
        assertThat(first.join()).isTrue();
        ReceivedRequest shared = next();
        assertThat(later).noneMatch(CompletableFuture::isDone);
        shared.respond(200, 10, "four");
        assertThat(later).allMatch(CompletableFuture::join);
        assertThat(events).containsExactly("200 two", "200 four");
    }

    @Test
    void resumesWatchingWithinASecondOfManyWrites() throws InterruptedException {
        startBlockingQuery(7);
        for (int index = 10; index <= 20; index++) {
            CompletableFuture<Boolean> visible = write();
            next().respond(200, index, "value " + index);
            assertThat(visible.join()).isTrue();
            thread.settle();
            if (!hasNoNewRequest()) {
                // The burst allowed a blocking query, which the next write abandons.
                next();
            }
        }
        thread.advance(Duration.ofSeconds(1));
        assertThat(hasNoNewRequest()).isFalse();
        assertThat(next().target()).endsWith("index=20&wait=60s");
    }

    @Test
    void reportsNotFound() throws InterruptedException {
        startBlockingQuery(7).respond(404, 9, "");
        assertThat(events()).isEqualTo("404 ");
        assertThat(advanceUntilRequest().target()).endsWith("index=9&wait=60s");
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 7, 9_000_000_000_000_000_000L})
    void acceptsLowerEqualOrMuchHigherIndex(long index) throws InterruptedException {
        startBlockingQuery(7).respond(200, index, "two");
        assertThat(events()).isEqualTo("200 two");
        assertThat(advanceUntilRequest().target()).endsWith("index=" + index + "&wait=60s");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "X-Consul-KnownLeader: true\r\n",
                "X-Consul-Index: 0\r\n",
                "X-Consul-Index: none\r\n",
                "X-Consul-Index: -5\r\n"
            })
    void invalidIndexCountsAsOne(String header) throws InterruptedException {
        startBlockingQuery(7).respond(404, header, "");
        assertThat(events()).isEqualTo("404 ");
        assertThat(advanceUntilRequest().target()).endsWith("index=1&wait=60s");
    }

    @Test
    void identicalResponseIsNotReported() throws InterruptedException {
        startBlockingQuery(7).respond(200, 9, "one");
        advanceUntilRequest().respond(200, 10, "two");
        assertThat(events()).isEqualTo("200 two");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "HTTP/1.1 200 OK\r\nX-Cons",
                "HTTP/1.1 200 OK\r\nX-Consul-Index: 9\r\nContent-Length: 10\r\n\r\ntwo"
            })
    void stalledResponseTimesOutAndIsRetried(String partial) throws InterruptedException {
        ReceivedRequest stalled = startBlockingQuery(7);
        stalled.send(partial);
        thread.advance(Duration.ofSeconds(73));
        assertThat(hasNoNewRequest()).isTrue();
        thread.advance(Duration.ofSeconds(1));
        stalled.awaitClosed();
        ReceivedRequest retry = advanceUntilRequest();
        assertThat(retry.target()).isEqualTo("/v1/kv/a");
        retry.respond(200, 9, "three");
        assertThat(events()).isEqualTo("200 three");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\ntwo", "nonsense\r\n\r\n"})
    void reconnectsAfterBrokenConnection(String partial) throws InterruptedException {
        ReceivedRequest cut = startBlockingQuery(7);
        cut.send(partial);
        cut.disconnect();
        ReceivedRequest retry = advanceUntilRequest();
        assertThat(retry.target()).isEqualTo("/v1/kv/a");
        retry.respond(200, 9, "three");
        assertThat(events()).isEqualTo("200 three");
    }

    /** A restarted agent can have different data at the same index. */
    @Test
    void detectsRestartWithSameIndex() throws InterruptedException {
        ReceivedRequest waiting = startBlockingQuery(7);
        server.close();
        waiting.awaitClosed();
        while (loop.outageDuration().isZero()) {
            thread.advance(Duration.ofMillis(1));
        }
        server.restart();
        ReceivedRequest retry = advanceUntilRequest();
        assertThat(retry.target()).isEqualTo("/v1/kv/a");
        retry.respond(404, 7, "");
        assertThat(events()).isEqualTo("404 ");
    }

    @Test
    void ignoresLeaderlessResponse() throws InterruptedException {
        startBlockingQuery(7).respond(404, "X-Consul-Index: 1\r\nX-Consul-KnownLeader: false\r\n", "");
        ReceivedRequest retry = advanceUntilRequest();
        assertThat(retry.target()).isEqualTo("/v1/kv/a");
        retry.respond(200, "X-Consul-KnownLeader: false\r\nX-Consul-Query-Backend: streaming\r\n", "two");
        assertThat(events()).isEqualTo("200 two");
    }

    @Test
    void warnsAndBacksOffWhenRateLimited() throws InterruptedException {
        startBlockingQuery(7).respond(429, "", "Your IP is issuing too many concurrent connections");
        assertThat(events()).startsWith("warned: " + server.url()).contains("limits.http_max_conns_per_client");
        thread.advance(Duration.ofMillis(2_400));
        assertThat(hasNoNewRequest()).isTrue();
        assertThat(advanceUntilRequest().target()).isEqualTo("/v1/kv/a");
    }

    @Test
    void reloadsTokenAfterDenial() throws InterruptedException {
        ReceivedRequest second = startBlockingQuery(7);
        assertThat(second.headers()).containsEntry("x-consul-token", "old");
        second.respond(403, "", "Permission denied");
        ReceivedRequest third = next();
        assertThat(third.headers()).containsEntry("x-consul-token", "new");
        third.respond(200, 9, "two");
        assertThat(events()).isEqualTo("200 two");
    }

    @Test
    void reportsDenialOnceAndKeepsRetrying() throws InterruptedException {
        startBlockingQuery(7).respond(403, "", "Permission denied");
        next().respond(403, "", "Permission denied");
        assertThat(events()).startsWith("warned: ").contains("Permission denied");
        advanceUntilRequest().respond(403, "", "Permission denied");
        advanceUntilRequest().respond(200, 9, "two");
        assertThat(events()).isEqualTo("200 two");
    }

    @Test
    void invalidQueryEndsLoopWithAgentMessage() throws InterruptedException {
        startBlockingQuery(7).respond(400, "", "Invalid filter");
        assertThat(events()).startsWith("ended: true").contains("Invalid filter");
        thread.advance(Duration.ofHours(1));
        assertThat(hasNoNewRequest()).isTrue();
    }

    @Test
    void stopClosesConnection() throws InterruptedException {
        ReceivedRequest open = startBlockingQuery(7);
        thread.execute(loop::stop);
        open.awaitClosed();
    }
}
