package dev.praetor.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.limit.Calls;
import dev.praetor.agent.limit.RateLimit;
import dev.praetor.agent.start.StartException;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.metrics.ManualMetrics;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.build.Ports;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.rpc.delivery.LeaderHold;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a client agent tells applications while it starts. */
@Tag("slow")
class AgentReadinessTest {

    private static final String ACLS = "acl { enabled = true, default_policy = \"deny\" }\n";

    private static final Permissions DOWN = new Permissions(Authorizer.nothing(), Permissions.FALLBACK_ACCESSOR);

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private Permissions resolved = DOWN;
    private final FirstServerGate gate = new FirstServerGate(
            _ -> Reply.of(resolved),
            LeaderHold.ofClient(Duration.ofSeconds(7), timers, Runnable::run, new Random(1)),
            () -> true);

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    private final int port = Ports.free();
    private final String unreachable = "retry_join = [\"127.0.0.1:" + Ports.free() + "\"]\n";

    @TempDir
    private Path directory;

    @Test
    void firstRequestSeesTheStoredRegistrations() throws Exception {
        try (Agent _ = start("")) {
            assertThat(send("PUT", "service/register", "{\"Name\":\"web\"}").statusCode())
                    .isEqualTo(200);
        }
        FutureTask<HttpResponse<String>> first = new FutureTask<>(() -> await().pollInterval(Duration.ofMillis(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> send("PUT", "service/deregister/web", ""), _ -> true));
        Thread.startVirtualThread(first);
        try (Agent agent = start("")) {
            assertThat(first.get().statusCode()).isEqualTo(200);
            assertThat(agent.services()).isEmpty();
        }
    }

    @Test
    void tokenGetsARetryableErrorUntilAServerIsFound() throws Exception {
        try (Agent _ = start(ACLS + unreachable + "performance { rpc_hold_timeout = \"10ms\" }")) {
            HttpResponse<String> response = send("GET", "services", "");
            assertThat(response.statusCode()).isEqualTo(500);
            assertThat(response.body()).isEqualTo("No known Consul servers");
        }
    }

    @Test
    void downPolicyThatAllowsNeedsNoServer() throws Exception {
        try (Agent _ = start(ACLS.replace(" }", ", down_policy = \"allow\" }") + unreachable)) {
            assertThat(send("GET", "self", "").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void lookupWaitsForTheFirstResponseButNotInALaterOutage() {
        List<Outcome<Permissions>> outcomes = lookUp();
        timers.advance(Duration.ofSeconds(5));
        assertThat(outcomes).isEmpty();
        resolved = Permissions.UNLIMITED;
        timers.advance(Duration.ofSeconds(1));
        assertThat(outcomes).isEqualTo(List.of(new Outcome.Success<>(Permissions.UNLIMITED)));
        resolved = DOWN;
        assertThat(lookUp()).isEqualTo(List.of(new Outcome.Success<>(DOWN)));
    }

    @Test
    void downPolicyAppliesOnlyOnceAServerWithALeaderHasResponded() {
        gate.endWait();
        respondTo(StatusMethods.LEADER);
        assertThat(lookUp())
                .singleElement()
                .isInstanceOfSatisfying(
                        Outcome.Failure.class,
                        failure -> assertThat(failure.cause()).hasMessage("No cluster leader"));
        respondTo(HealthMethods.NODE_CHECKS);
        assertThat(lookUp()).isEqualTo(List.of(new Outcome.Success<>(DOWN)));
    }

    private List<Outcome<Permissions>> lookUp() {
        List<Outcome<Permissions>> outcomes = new ArrayList<>();
        gate.of("secret").whenDone(outcomes::add);
        return outcomes;
    }

    private <Q> void respondTo(Method<Q, ?> method) {
        Calls calls = new Calls(
                AgentReadinessTest::respond, () -> RateLimit.UNLIMITED, ManualMetrics.create(), new ManualClock());
        calls.observe(gate);
        calls.call(method, method.requestCodec().zero(), Caller.SELF).whenDone(_ -> {});
    }

    private static <Q, R> Reply<RpcResponse<R>> respond(Method<Q, R> method, Q request, Caller caller) {
        return Reply.of(new RpcResponse<>(method.replyCodec().zero(), Encodings.NONE));
    }

    private Agent start(String settings) throws ConfigException, StartException {
        Map<String, Object> flags = Map.of(
                "data_dir",
                directory.toString(),
                "bind_addr",
                "127.0.0.1",
                "ports",
                Map.of("http", (long) port, "dns", -1L, "serf_lan", (long) Ports.free()));
        ConfigSources sources =
                new ConfigSources(false, Map.of(), flags, List.of(), "", List.of(settings), List.of(), "host");
        return Agent.start(
                ConfigLoader.load(sources, HostAddresses.ofThisMachine()),
                "11111111-2222-3333-4444-555555555555",
                HostContext.system(() -> {}, () -> {}, () -> {}, (_, _) -> {}, LogSystem.current()));
    }

    private HttpResponse<String> send(String method, String path, String body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/agent/" + path))
                .header("X-Consul-Token", "secret")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
