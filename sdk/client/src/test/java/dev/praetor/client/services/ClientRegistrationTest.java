package dev.praetor.client.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.Check;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.RefusedException;
import dev.praetor.client.Registration;
import dev.praetor.client.Service;
import dev.praetor.client.core.ClientBuilder;
import dev.praetor.client.http.ClientFixture;
import dev.praetor.client.http.ScriptedServer;
import dev.praetor.client.http.ScriptedServer.ReceivedRequest;
import dev.praetor.client.time.ManualClientThread;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the requests that a registration sends to its agent. */
final class ClientRegistrationTest {

    private final ClientFixture fixture = new ClientFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    private CompletableFuture<Registration> register(Service service) {
        return fixture.callAsync(() -> fixture.client.services().register(service));
    }

    @Test
    void defaultHeartbeatCheckStartsPassing() throws InterruptedException {
        CompletableFuture<Registration> registered =
                register(Service.named("worker").id("w1").tag("v2").meta("a", "b"));
        ReceivedRequest request = fixture.server.next();
        assertThat(request.method() + " " + request.target())
                .isEqualTo("PUT /v1/agent/service/register?replace-existing-checks=true");
        assertThat(request.body())
                .isEqualTo(
                        "{\"ID\":\"w1\",\"Name\":\"worker\",\"Port\":0,\"Address\":\"\",\"Tags\":[\"v2\"],\"Meta\":{\"a\":\"b\"},"
                                + "\"Checks\":[{\"CheckID\":\"service:w1:0\",\"Name\":\"heartbeat\",\"DeregisterCriticalServiceAfter\":\"1m\","
                                + "\"TTL\":\"12s\",\"Status\":\"passing\"}]}");
        request.respond(200, "", "");
        assertThat(registered.join().id()).isEqualTo("w1");
    }

    @Test
    void httpCheckUsesServiceAddress() throws InterruptedException {
        var unused = register(Service.named("web")
                .address("::1")
                .port(80)
                .check(Check.http("health").every(Duration.ofSeconds(5))));
        assertThat(fixture.server.next().body())
                .contains("\"ID\":\"web-::1-80\"", "\"HTTP\":\"http://[::1]:80/health\",\"Interval\":\"5s\"")
                .doesNotContain("Status");
    }

    @Test
    void lostServiceIsReregisteredAsPassing() throws InterruptedException {
        CompletableFuture<Registration> registered =
                register(Service.named("web").id("w1").port(80).check(Check.http("/")));
        fixture.server.next().respond(200, "", "");
        registered.join();
        ReceivedRequest query = fixture.server.next();
        assertThat(query.target()).isEqualTo("/v1/agent/service/w1");
        query.respond(200, "X-Consul-ContentHash: abc\r\n", "{}");
        ReceivedRequest blockingQuery = fixture.server.next();
        assertThat(blockingQuery.target()).isEqualTo("/v1/agent/service/w1?hash=abc&wait=60s");
        blockingQuery.respond(404, "", "unknown service ID: w1");
        ReceivedRequest reregistration = fixture.server.next();
        if (reregistration.method().equals("GET")) {
            // The watch loop keeps polling in the meantime.
            reregistration = fixture.server.next();
        }
        assertThat(reregistration.method()).isEqualTo("PUT");
        assertThat(reregistration.body()).contains("\"Status\":\"passing\"");
    }

    @Test
    void rejectedRegistrationThrowsAgentMessage() throws InterruptedException {
        CompletableFuture<Registration> registered = register(Service.named("web"));
        fixture.server.next().respond(400, "", "Invalid service address");
        // The client deregisters the service in case the agent has an older one with that ID.
        ReceivedRequest deregistration = fixture.server.next();
        assertThat(deregistration.target()).startsWith("/v1/agent/service/deregister/web-");
        deregistration.respond(404, "", "Unknown service");
        assertThat(registered)
                .failsWithin(Duration.ofSeconds(60))
                .withThrowableThat()
                .withCauseInstanceOf(RefusedException.class)
                .withMessageContaining("Invalid service address");
    }

    @Test
    void problemBecomesTheBoundedOutputRightAfterRegistration() throws InterruptedException {
        CompletableFuture<Registration> registered = register(Service.named("worker")
                .id("w1")
                .check(Check.heartbeatUnless(() -> Optional.of("a&b " + "x".repeat(5_000)))));
        ReceivedRequest request = fixture.server.next();
        assertThat(request.body()).doesNotContain("passing");
        request.respond(200, "", "");
        registered.join();
        assertThat(List.of(fixture.server.next().target(), fixture.server.next().target()))
                .contains("/v1/agent/check/fail/service%3Aw1%3A0?note=a%26b%20" + "x".repeat(996));
    }

    @Test
    void heartbeatReportsApplicationHealth() throws InterruptedException {
        boolean[] healthy = {true};
        CompletableFuture<Registration> registered = register(Service.named("worker")
                .id("w1")
                .check(Check.heartbeat(() -> healthy[0]).every(Duration.ofSeconds(5))));
        fixture.server.next().respond(200, "", "");
        registered.join();
        fixture.server.next().respond(200, "X-Consul-ContentHash: abc\r\n", "{}");
        assertThat(fixture.server.next().target()).contains("hash=abc");
        healthy[0] = false;
        fixture.thread.advance(Duration.ofSeconds(5));
        assertThat(fixture.server.next().target()).isEqualTo("/v1/agent/check/fail/service%3Aw1%3A0");
    }

    @Test
    void outdatedHeartbeatsAreAbandoned() throws InterruptedException {
        AtomicBoolean healthy = new AtomicBoolean(true);
        CompletableFuture<Registration> registered =
                register(Service.named("worker").check(Check.heartbeat(healthy::get)));
        fixture.server.next().respond(200, "", "");
        fixture.server.next();
        registered.join().sendHeartbeat();
        ReceivedRequest pass = fixture.server.next();
        healthy.set(false);
        registered.join().sendHeartbeat();
        ReceivedRequest fail = fixture.server.next();
        assertThat(fail.target()).startsWith("/v1/agent/check/fail/");
        pass.awaitClosed();

        var unused = CompletableFuture.runAsync(registered.join()::close);
        fail.awaitClosed();
    }

    @Test
    void closingAbandonsAPendingRegistration() throws InterruptedException {
        CompletableFuture<Registration> registered = register(Service.named("worker"));
        fixture.server.next().respond(200, "", "");
        fixture.server.next();
        registered.join().sendHeartbeat();
        fixture.server.next().respond(404, "", "Unknown check ID");
        ReceivedRequest pending = fixture.server.next();
        assertThat(pending.target()).isEqualTo("/v1/agent/service/register");

        var unused = CompletableFuture.runAsync(registered.join()::close);
        pending.awaitClosed();
    }

    @Test
    void failsOverAfterThirtySecondsAndDeregistersFromOldAgent() throws InterruptedException {
        ManualClientThread thread = fixture.thread;
        try (ScriptedServer other = new ScriptedServer()) {
            PraetorClient client = new ClientBuilder()
                    .addresses(fixture.server.url(), other.url())
                    .build(thread, () -> {});
            CompletableFuture<Registration> registered = fixture.callAsync(
                    () -> client.services().register(Service.named("web").id("w1")));
            fixture.server.next().respond(200, "", "");
            registered.join();
            ReceivedRequest query = fixture.server.next();
            fixture.server.close();
            query.awaitClosed();

            ReceivedRequest moved = advanceUntilRequest(other);
            assertThat(thread.nanoTime())
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(30).toNanos());
            assertThat(moved.body()).contains("\"ID\":\"w1\"", "\"Status\":\"passing\"");
            moved.respond(200, "", "");
            other.next().respond(200, "X-Consul-ContentHash: abc\r\n", "{}");

            fixture.server.restart();
            ReceivedRequest request = advanceUntilRequest(fixture.server);
            while (request.target().startsWith("/v1/agent/check/pass/")) {
                // A heartbeat that was already in flight.
                request.respond(200, "", "");
                request = advanceUntilRequest(fixture.server);
            }
            assertThat(request.target()).isEqualTo("/v1/agent/service/deregister/w1");
        }
    }

    /** Advances the clock until the server receives a request, slowly enough that requests do not time out. */
    private ReceivedRequest advanceUntilRequest(ScriptedServer server) throws InterruptedException {
        await().pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofSeconds(60))
                .until(() -> {
                    fixture.thread.advance(Duration.ofMillis(100));
                    return server.hasRequest();
                });
        return server.next();
    }

    @Test
    void closingTheClientDeregisters() throws InterruptedException {
        CompletableFuture<Registration> registered =
                register(Service.named("worker").id("w1"));
        fixture.server.next().respond(200, "", "");
        registered.join();
        fixture.server.next();
        Thread closing = new Thread(fixture.client::close);
        closing.start();
        ReceivedRequest last = fixture.server.next();
        assertThat(last.method() + " " + last.target()).isEqualTo("PUT /v1/agent/service/deregister/w1");
        last.respond(200, "", "");
        closing.join();
    }
}
