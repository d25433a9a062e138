package dev.praetor.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.RefusedException;
import dev.praetor.client.Service;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.Watch;
import dev.praetor.client.json.JsonText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An agent that cannot resolve a token denies requests or hides their results. Neither is a missing permission. */
final class AclOutageTest {

    private static final String AGENT = "X-Consul-Default-ACL-Policy: deny\r\n";
    private static final String DOWN =
            "Permission denied: token with AccessorID 'primary-dc-down' lacks permission 'key:read'";

    private final ClientFixture fixture = new ClientFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    private void advanceAfterFailure(Duration time) {
        await().until(() -> fixture.thread.isDueWithin(Duration.ofMillis(250)));
        fixture.thread.advance(time);
    }

    private void assertUnreachable(CompletableFuture<?> call) {
        advanceAfterFailure(Duration.ofSeconds(5));
        assertThatThrownBy(call::join)
                .cause()
                .isInstanceOf(UnreachableException.class)
                .hasMessageContaining("resolve the ACL token")
                .hasMessageNotContaining("permission");
    }

    static List<Function<PraetorClient, ?>> reads() {
        return List.of(
                client -> client.keys().list("a/"),
                client -> client.services().instances("web"),
                client -> client.events().list("deploy"),
                client -> client.queries().list());
    }

    @ParameterizedTest
    @MethodSource("reads")
    void hiddenResultsAreAnOutage(Function<PraetorClient, ?> read) throws InterruptedException {
        CompletableFuture<?> call = fixture.callAsync(() -> read.apply(fixture.client));
        fixture.server.next().respond(200, AGENT + "X-Consul-Results-Filtered-By-ACLs: true\r\n", "[]");
        fixture.server.next().respond(403, AGENT, "rpc error making call: " + DOWN);
        assertUnreachable(call);
    }

    @Test
    void rawRequestIsAnOutage() throws InterruptedException {
        CompletableFuture<?> call = fixture.callAsync(() -> fixture.client.request("GET", "/v1/agent/self"));
        fixture.server.next().respond(403, AGENT, DOWN);
        assertUnreachable(call);
    }

    @Test
    void transactionIsRepeatedInsteadOfCountingAsAConflict() throws InterruptedException {
        CompletableFuture<Boolean> call = fixture.callAsync(
                () -> fixture.client.transaction().put("a", "1").tryCommit());
        fixture.server.next().respond(409, AGENT, JsonText.write(Map.of("Errors", List.of(Map.of("What", DOWN)))));
        advanceAfterFailure(Duration.ofMillis(250));
        fixture.server.next().respond(200, AGENT, "{\"Results\":[]}");
        assertThat(call.join()).isTrue();
    }

    @Test
    void registrationKeepsTrying() throws InterruptedException {
        CompletableFuture<String> id = fixture.callAsync(() ->
                fixture.client.services().register(Service.named("web").id("w")).id());
        fixture.server.next().respond(403, AGENT, DOWN);
        advanceAfterFailure(Duration.ofMillis(250));
        ScriptedServer.ReceivedRequest again = fixture.server.next();
        again.respond(200, AGENT, "");
        assertThat(again.target()).startsWith("/v1/agent/service/register");
        assertThat(id.join()).isEqualTo("w");
    }

    @Test
    void watchReportsAnOutage() throws InterruptedException {
        Watch<?> watch = fixture.client.keys().watch("a");
        fixture.server.next().respond(403, AGENT, DOWN);
        await().until(() -> fixture.thread.isDueWithin(Duration.ofSeconds(4)) || fixture.server.hasRequest());
        fixture.thread.advance(Duration.ofSeconds(5));
        assertThatThrownBy(watch::current).isInstanceOf(UnreachableException.class);
    }

    @Test
    void unknownTokenIsFinalOnlyWithALeader() throws InterruptedException {
        CompletableFuture<?> call =
                fixture.callAsync(() -> fixture.client.stale().keys().get("a"));
        fixture.server.next().respond(403, AGENT, "ACL not found");
        fixture.server.next().respond(200, AGENT, "\"\"");
        advanceAfterFailure(Duration.ofMillis(250));
        fixture.server.next().respond(403, AGENT, "ACL not found");
        fixture.server.next().respond(200, AGENT, "\"127.0.0.1:8300\"");
        assertThatThrownBy(call::join).hasCauseInstanceOf(RefusedException.class);
    }

    @Test
    void keyNameCannotImitateAnOutage() throws InterruptedException {
        CompletableFuture<?> call =
                fixture.callAsync(() -> fixture.client.keys().get(DOWN));
        fixture.server.next().respond(403, AGENT, DOWN.replace("primary-dc-down", "1") + " on \"" + DOWN + "\"");
        assertThatThrownBy(call::join).hasCauseInstanceOf(RefusedException.class);
    }
}
