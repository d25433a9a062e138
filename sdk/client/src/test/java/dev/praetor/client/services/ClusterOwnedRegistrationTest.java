package dev.praetor.client.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.Check;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Registration;
import dev.praetor.client.Role;
import dev.praetor.client.Service;
import dev.praetor.client.core.ClientBuilder;
import dev.praetor.client.http.ScriptedServer;
import dev.praetor.client.http.ScriptedServer.ReceivedRequest;
import dev.praetor.client.time.ManualClientThread;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a registration with two servers that act as one agent. */
@Tag("slow")
final class ClusterOwnedRegistrationTest {

    private static final String OWNED = "X-Praetor-Owner: cluster\r\n";
    private static final String HEARTBEAT = "/v1/agent/check/pass/service%3Aw1%3A0";
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final ScriptedServer first = new ScriptedServer();
    private final ScriptedServer second = new ScriptedServer();
    private final ManualClientThread thread = new ManualClientThread();
    private final PraetorClient client =
            new ClientBuilder().addresses(first.url(), second.url()).build(thread, () -> {});

    @AfterEach
    void close() {
        first.close();
        second.close();
        CompletableFuture<Void> closed = CompletableFuture.runAsync(client::close);
        while (!closed.isDone()) {
            thread.advance(Duration.ofMillis(100));
        }
        thread.close();
    }

    private CompletableFuture<Registration> begin(Check check) {
        return client.async(() -> client.services()
                .register(Service.named("web").id("w1").port(80).check(check)));
    }

    private Registration register(Check check) throws InterruptedException {
        CompletableFuture<Registration> registered = begin(check);
        first.next().respond(200, OWNED, "");
        assertThat(first.next().target()).isEqualTo("/v1/agent/service/w1");
        return registered.join();
    }

    private static ReceivedRequest nextWrite(ScriptedServer server) throws InterruptedException {
        ReceivedRequest request = server.next();
        return request.method().equals("PUT") ? request : nextWrite(server);
    }

    @Test
    void heartbeatAndCloseFailOverAtOnce() throws InterruptedException {
        Registration registration = register(Check.heartbeat(() -> true).every(INTERVAL));
        first.close();
        thread.advance(INTERVAL);
        assertThat(nextWrite(second).target()).isEqualTo(HEARTBEAT);

        CompletableFuture<Void> closed = CompletableFuture.runAsync(registration::close);
        ReceivedRequest deregistration = nextWrite(second);
        assertThat(deregistration.target()).isEqualTo("/v1/agent/service/deregister/w1");
        deregistration.respond(200, OWNED, "");
        closed.join();
    }

    @Test
    void heartbeatLeavesASilentServerWithinTheTtl() throws InterruptedException {
        register(Check.heartbeat(() -> true).every(INTERVAL));
        thread.advance(INTERVAL);
        assertThat(nextWrite(first).target()).isEqualTo(HEARTBEAT);
        thread.advance(INTERVAL);
        assertThat(nextWrite(second).target()).isEqualTo(HEARTBEAT);
    }

    @Test
    void expiredInstanceRegistersAgainAtAnyServer() throws InterruptedException {
        register(Check.heartbeat(() -> true).every(INTERVAL));
        first.close();
        thread.advance(INTERVAL);
        nextWrite(second).respond(404, OWNED, "Unknown check ID");
        assertThat(nextWrite(second).target()).isEqualTo("/v1/agent/service/register");
    }

    @Test
    void longOutageDeregistersNothing() throws InterruptedException {
        register(Check.tcp());
        assertNoDeregistrationForTwoMinutes();
    }

    /** Fails the first attempt, and returns the owner lookup that the second server then gets. */
    private ReceivedRequest failFirstAttempt() throws InterruptedException {
        first.next().respond(429, "", "");
        await().until(() -> thread.isDueWithin(Duration.ofMillis(250)));
        thread.advance(INTERVAL);
        ReceivedRequest lookup = second.next();
        assertThat(lookup.method() + " " + lookup.target()).isEqualTo("GET /v1/agent/service/w1");
        return lookup;
    }

    @Test
    void firstRegistrationSkipsAServerThatIsDown() throws InterruptedException {
        CompletableFuture<Registration> registered = begin(Check.tcp());
        failFirstAttempt().respond(404, OWNED, "unknown service ID: w1");
        ReceivedRequest moved = second.next();
        assertThat(moved.target()).isEqualTo("/v1/agent/service/register?replace-existing-checks=true");
        assertThat(moved.body()).doesNotContain("passing");
        moved.respond(200, OWNED, "");
        assertThat(second.next().target()).isEqualTo("/v1/agent/service/w1");
        registered.join();
    }

    @Test
    void serverThatWasDownAtTheStartIsNeverToldToDeregister() throws InterruptedException {
        CompletableFuture<Registration> registered = begin(Check.tcp());
        failFirstAttempt().respond(404, "", "unknown service ID: w1");
        first.close();
        await().pollInterval(Duration.ofMillis(5)).until(() -> {
            thread.advance(Duration.ofMillis(250));
            return second.hasRequest();
        });
        assertThat(Duration.ofNanos(thread.nanoTime())).isGreaterThanOrEqualTo(Duration.ofSeconds(30));
        // An attempt may have timed out while the clock ran, so respond until the client starts to watch.
        await().pollInterval(Duration.ofMillis(20)).ignoreExceptions().until(() -> {
            if (!second.hasRequest()) {
                thread.advance(Duration.ofMillis(50));
                return false;
            }
            ReceivedRequest request = second.next();
            request.respond(200, OWNED, "");
            return request.method().equals("GET");
        });
        registered.join();
        first.restart();
        assertNoDeregistrationForTwoMinutes();
    }

    /** Neither server responds meanwhile. */
    private void assertNoDeregistrationForTwoMinutes() {
        long end = thread.nanoTime() + Duration.ofMinutes(2).toNanos();
        await().pollInterval(Duration.ofMillis(5)).until(() -> {
            thread.advance(INTERVAL);
            while (first.hasRequest()) {
                assertThat(first.next().target()).doesNotContain("deregister");
            }
            return thread.nanoTime() > end;
        });
    }

    @Test
    void roleCheckNeitherExpiresNorStartsPassing() {
        Check check = Check.postgres(URI.create("postgres://u@db_1/app")).role(Role.REPLICA);
        assertThat(Definition.of(Service.named("pg").id("pg1").check(check)).json(List.of(Optional.empty()), true))
                .endsWith("""
                    "Name":"PostgreSQL","Interval":"10s","PostgreSQL":"postgres://u@db_1/app","Role":"replica"}]}\
                    """);
    }
}
