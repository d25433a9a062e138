package dev.praetor.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.UncertainException;
import dev.praetor.client.core.ClientBuilder;
import dev.praetor.client.http.ScriptedServer.ReceivedRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which writes a client with two addresses resends, and where its next call goes. */
final class WriteFailoverTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

    private final ScriptedServer second = new ScriptedServer();
    private final ClientFixture fixture = new ClientFixture(second);

    @AfterEach
    void close() {
        second.close();
        fixture.close();
    }

    static Stream<Named<Consumer<PraetorClient>>> writes() {
        return Stream.of(
                Named.of("put", client -> client.keys().put("a", "1")),
                Named.of("delete", client -> client.keys().delete("a")),
                Named.of("deleteAll", client -> client.keys().deleteAll("a")),
                Named.of("commit", client -> client.transaction().put("a", "1").commit()),
                Named.of("config entry", client -> client.configEntries().delete("service-defaults", "web")),
                Named.of("login", client -> client.acl().login("method", "bearer")),
                Named.of("deregister", client -> client.services().deregister("web")),
                Named.of("service maintenance", client -> client.services().disableMaintenance("web")),
                Named.of("node maintenance", client -> client.nodes().disableMaintenance("n1")));
    }

    private CompletableFuture<Boolean> begin(Consumer<PraetorClient> write) {
        return fixture.callAsync(() -> {
            write.accept(fixture.client);
            return true;
        });
    }

    private static ReceivedRequest nextWrite(ScriptedServer server) throws InterruptedException {
        ReceivedRequest request = server.next();
        if (!request.method().equals("GET")) {
            return request;
        }
        request.respond(200, "", "{\"Config\":{\"NodeName\":\"n1\"}}");
        return server.next();
    }

    private void assertUncertainAndMoved(CompletableFuture<?> call) throws InterruptedException {
        assertThat(call).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(UncertainException.class);
        var unused = begin(client -> client.keys().put("next", "1"));
        assertThat(second.next().target()).isEqualTo("/v1/kv/next");
    }

    @ParameterizedTest
    @MethodSource("writes")
    void writeIsNotResentAfterATimeout(Consumer<PraetorClient> write) throws InterruptedException {
        CompletableFuture<?> call = begin(write);
        nextWrite(fixture.server);
        fixture.thread.advance(CALL_TIMEOUT);
        assertUncertainAndMoved(call);
    }

    @ParameterizedTest
    @MethodSource("writes")
    void writeIsNotResentAfterAServerError(Consumer<PraetorClient> write) throws InterruptedException {
        CompletableFuture<?> call = begin(write);
        nextWrite(fixture.server).respond(500, "", "leadership lost while committing log");
        assertUncertainAndMoved(call);
    }

    @ParameterizedTest
    @MethodSource("writes")
    void writeIsNotResentWhenAPooledConnectionCloses(Consumer<PraetorClient> write) throws InterruptedException {
        CompletableFuture<?> earlier = begin(client -> client.keys().put("earlier", "1"));
        fixture.server.next().respond(200, "", "true");
        earlier.join();
        CompletableFuture<?> call = begin(write);
        nextWrite(fixture.server).disconnect();
        assertUncertainAndMoved(call);
    }

    @Test
    void sentWriteGetsTheWholeTimeout() throws InterruptedException {
        CompletableFuture<?> call = begin(client -> client.keys().put("a", "1"));
        ReceivedRequest slow = fixture.server.next();
        fixture.thread.advance(CALL_TIMEOUT.minusMillis(1));
        slow.respond(200, "", "true");
        assertThat(call).succeedsWithin(PATIENCE);
    }

    @Test
    void writeMovesOnIfItTimesOutWhileConnecting() throws IOException, InterruptedException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                PraetorClient client = new ClientBuilder()
                        .addresses("https://127.0.0.1:" + silent.getLocalPort(), second.url())
                        .build(fixture.thread, () -> {})) {
            CompletableFuture<Boolean> call =
                    client.async(() -> client.transaction().put("a", "1").tryCommit());
            try (Socket handshake = silent.accept()) {
                assertThat(handshake.getInputStream().read()).isPositive();
                fixture.thread.advance(CALL_TIMEOUT.dividedBy(2));
                second.next().respond(200, "", "{\"Results\":[]}");
                assertThat(call.join()).isTrue();
            }
        }
    }

    @Test
    void searchForTheOwnerSkipsASilentAgentWithoutWritingToIt() throws InterruptedException {
        CompletableFuture<?> call = begin(client -> client.services().disableMaintenance("web"));
        assertThat(fixture.server.next().method()).isEqualTo("GET");
        fixture.thread.advance(CALL_TIMEOUT);
        nextWrite(second).respond(200, "", "");
        assertThat(call).succeedsWithin(PATIENCE);
    }
}
