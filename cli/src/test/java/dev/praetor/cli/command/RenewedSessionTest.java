package dev.praetor.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.PlainClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class RenewedSessionTest {

    private static final String RENEW = "PUT /v1/session/renew/s1";

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final FakeAgent agent =
            new FakeAgent().respond("PUT /v1/session/create", "{\"ID\":\"s1\"}").respond(RENEW, "[{\"ID\":\"s1\"}]");
    private volatile ConsulClient client;
    private final RenewedSession session;

    RenewedSessionTest() throws ClientException {
        client = PlainClient.of(agent.address());
        session = RenewedSession.create(
                new RenewedSession.Context(() -> client, UnaryOperator.identity(), clock, timers), "test", Map.of());
    }

    @AfterEach
    void close() {
        agent.close();
    }

    private Socket acceptRenewal() throws IOException, ClientException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            client = PlainClient.of("127.0.0.1:" + silent.getLocalPort());
            timers.advance(Duration.ofSeconds(2));
            Socket connection = silent.accept();
            connection.setSoTimeout(60_000);
            assertThat(connection.getInputStream().read()).isEqualTo('P');
            client = PlainClient.of(agent.address());
            return connection;
        }
    }

    @Test
    void deadlineCountsFromWhenTheRenewalWasSent() throws Exception {
        CompletableFuture<Void> unconfirmed = session.whenUnconfirmed();
        agent.respond(RENEW, 404, "a proxy's error page");
        try (Socket slow = acceptRenewal()) {
            timers.advance(Duration.ofSeconds(12));
            slow.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\n[{}]".getBytes(StandardCharsets.UTF_8));
            await().until(() -> session.remaining().equals(Duration.ofSeconds(3)));
        }
        timers.advance(Duration.ofMillis(2_999));
        assertThat(unconfirmed).isNotDone();
        timers.advance(Duration.ofMillis(1));
        assertThat(unconfirmed).isDone();
    }

    @Test
    void hangingRenewalDoesNotDelayTheNextAndIsClosed() throws Exception {
        try (Socket hanging = acceptRenewal()) {
            timers.advance(Duration.ofSeconds(1));
            await().until(() -> session.remaining().equals(RenewedSession.TTL));
            timers.advance(RenewedSession.TTL);
            assertThat(hanging.getInputStream().readAllBytes()).isNotEmpty();
        }
    }

    @Test
    void endsAsSoonAsTheServersDoNotKnowIt() {
        agent.respond(RENEW, 404, "Session id 's1' not found");
        CompletableFuture<Void> unconfirmed = session.whenUnconfirmed();
        timers.advance(Duration.ofSeconds(2));
        assertThat(unconfirmed).succeedsWithin(Duration.ofSeconds(60));
    }
}
