package dev.praetor.client.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.client.PraetorException;
import dev.praetor.client.http.Address;
import dev.praetor.client.http.Addresses;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Exchanges;
import dev.praetor.client.http.MetricsReporter;
import dev.praetor.client.http.Reachability;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.SendGate;
import dev.praetor.client.http.Token;
import dev.praetor.client.http.Transport;
import dev.praetor.client.time.ManualClientThread;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests the request rate of a watch loop over hours of simulated time. */
final class OutageTest {

    private final ManualClientThread thread = new ManualClientThread();
    private final List<Long> requestTimes = new ArrayList<>();
    private final List<String> responses = new ArrayList<>();
    private boolean unreachable;
    private long written;

    /** Records each request and responds immediately with the latest value. */
    private final Transport agent = new Transport() {
        @Override
        public CompletableFuture<AgentResponse> send(Address address, Request request, String token, SendGate gate) {
            requestTimes.add(thread.nanoTime());
            if (unreachable) {
                return CompletableFuture.failedFuture(new ConnectException());
            }
            Map<String, String> headers = Map.of("x-consul-index", Long.toString(written));
            byte[] body = Long.toString(written).getBytes(StandardCharsets.UTF_8);
            return CompletableFuture.completedFuture(new AgentResponse(200, headers, body));
        }

        @Override
        public void close() {}
    };

    private WatchLoop loop;

    @BeforeEach
    void begin() {
        Agents agents = new Agents(
                thread,
                new Exchanges(thread, agent, new Token(() -> "", Runnable::run), MetricsReporter.NONE),
                new Addresses(List.of(Address.parse("127.0.0.1:1"))),
                new Reachability(thread),
                Duration.ofSeconds(5));
        Backoff backoff = new Backoff(Duration.ofSeconds(20), new Random(Seed.VALUE));
        loop = new WatchLoop(
                agents, new WatchQuery("/v1/kv/a", WatchQuery.CursorType.INDEX), backoff, (request, response) -> {});
        thread.execute(() -> loop.add(new WatchLoopListener() {
            @Override
            public void onResponse(AgentResponse response) {
                responses.add(response.text());
            }

            @Override
            public void onWarning(PraetorException problem) {
                throw new AssertionError(problem);
            }

            @Override
            public void onEnd(PraetorException reason) {
                throw new AssertionError(reason);
            }
        }));
    }

    @AfterEach
    void close() {
        thread.close();
    }

    @Test
    @DisplayName("A watch sends at most 8 requests in the first ten seconds of an outage, then 6 per minute")
    void backsOffDuringOutage() {
        unreachable = true;
        thread.execute(loop::poll);
        thread.advance(Duration.ofSeconds(10));
        assertThat(requestTimes).hasSizeBetween(4, 8);
        for (int minute = 0; minute < 60; minute++) {
            requestTimes.clear();
            thread.advance(Duration.ofMinutes(1));
            assertThat(requestTimes).hasSizeBetween(3, 6);
        }
    }

    @Test
    @DisplayName("A watch survives a one-hour network outage")
    void survivesOneHourOutage() {
        written = 1;
        thread.execute(loop::poll);
        thread.advance(Duration.ofSeconds(10));
        unreachable = true;
        thread.advance(Duration.ofHours(1));
        assertThat(loop.outageDuration()).isBetween(Duration.ofMinutes(59), Duration.ofMinutes(60));
        unreachable = false;
        written = 2;
        thread.advance(Duration.ofSeconds(20));
        assertThat(responses).containsExactly("1", "2");
        assertThat(loop.outageDuration()).isZero();
    }

    /** The same limit applies if an agent responds immediately without a change. */
    @Test
    void hotKeyCostsOneReadPerSecond() {
        thread.execute(loop::poll);
        for (int i = 0; i < 60_000; i += 10) {
            written = i;
            thread.advance(Duration.ofMillis(10));
        }
        assertThat(requestTimes).hasSizeBetween(59, 63);
        assertThat(requestTimes.get(2) - requestTimes.get(0)).isZero();
    }
}
