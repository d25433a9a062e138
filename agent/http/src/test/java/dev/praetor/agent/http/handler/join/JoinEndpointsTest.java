package dev.praetor.agent.http.handler.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.HttpServer;
import dev.praetor.agent.http.HttpSettings;
import dev.praetor.agent.http.LiveSettings;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinEndpointsTest {

    /** Servers that respond only when the test does. */
    private static final class HeldCalls implements Router {

        final BlockingQueue<PendingReply<?>> calls = new LinkedBlockingQueue<>();

        @Override
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            PendingReply<RpcResponse<R>> reply = new PendingReply<>();
            calls.add(reply);
            return reply;
        }
    }

    private final HeldCalls servers = new HeldCalls();
    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final AgentCache cache = new AgentCache(servers, Clock.SYSTEM, timers, new Random(1), 100);
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private HttpServer http;
    private String base;

    @BeforeEach
    void start() throws IOException {
        LiveSettings settings = new LiveSettings(HttpSettings.defaults());
        Routes routes = new Routes();
        JoinEndpoints.register(routes, new Api(servers, cache, settings, "dc1", "n", () -> ""));
        http = new HttpServer(routes, settings);
        base = "http://127.0.0.1:"
                + http.bind(new InetSocketAddress("127.0.0.1", 0)).getPort() + "/v1/praetor/";
    }

    @AfterEach
    void stop() {
        client.shutdownNow();
        http.close();
        cache.close();
    }

    private CompletableFuture<Integer> post(String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(base + path))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.discarding()).thenApply(HttpResponse::statusCode);
    }

    @ParameterizedTest
    @ValueSource(strings = {"join", "join-token"})
    void rejectsLargeBodiesWithoutCallingAServer(String path) {
        assertThat(post(path, "{}" + " ".repeat(16 * 1024)).join()).isEqualTo(413);
        assertThat(servers.calls).isEmpty();
    }

    @Test
    void limitsConcurrentJoins() throws InterruptedException {
        CompletableFuture<Integer> first = post("join", "{}");
        PendingReply<?> firstCall = servers.calls.take();
        List<CompletableFuture<Integer>> waiting = new ArrayList<>();
        for (int count = 1; count < 64; count++) {
            waiting.add(post("join", "{}"));
            servers.calls.take();
        }
        assertThat(post("join", "{}").join()).isEqualTo(429);
        assertThat(waiting).noneMatch(CompletableFuture::isDone);

        firstCall.fail(new RpcException(ErrorCode.PERMISSION_DENIED, JoinErrors.BAD_TOKEN));
        assertThat(first.join()).isEqualTo(403);
        CompletableFuture<Integer> next = post("join", "{}");
        servers.calls
                .take()
                .fail(RpcException.received("rpc error making call: " + JoinErrors.CONFLICT + "the name is taken"));
        assertThat(next.join()).isEqualTo(409);
    }
}
