package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.http.events.EventStreams;
import dev.praetor.agent.http.handler.ServerEndpoints;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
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
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads from a datacenter whose follower last heard from a leader 5 s ago. */
class StaleBoundTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        catalog/nodes?max_stale=4s                     | 0 | leader
        catalog/services?stale&max_stale=4s            | 0 | leader
        catalog/node/n?max_stale=4s                    | 0 | leader
        health/service/web?max_stale=4s&tag=a&passing  | 0 | leader
        health/state/any?max_stale=4s&index=1          | 0 | leader
        query?max_stale=4s                             | 0 | leader
        query/q/execute?max_stale=4s                   | 0 | leader
        catalog/nodes?max_stale=5s                     | 0 | stale
        catalog/nodes?max_stale=0s                     | 0 | stale
        catalog/nodes?max_stale=-1s                    | 0 | stale
        catalog/nodes?stale                            | 0 | stale
        query/q/execute?max_stale=4s&cached            | 0 | stale
        catalog/nodes                                  | 4 | leader
        health/service/web                             | 4 | leader
        catalog/nodes                                  | 6 | stale
        catalog/nodes?max_stale=6s                     | 4 | stale
        catalog/nodes?stale                            | 4 | stale
        """)
    void repeatsAReadOnTheLeaderOnlyIfItExceedsItsBound(String target, int discoveryMaxStale, String mode)
            throws Exception {
        HttpResponse<String> response = get(new Servers(true), discoveryMaxStale, target);

        assertThat(response.headers().firstValue("X-Consul-Effective-Consistency"))
                .contains(mode);
        assertThat(response.headers().firstValue("X-Consul-LastContact")).contains(mode.equals("stale") ? "5000" : "0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        catalog/nodes?max_stale=4s | 0 | 500
        catalog/nodes              | 4 | 500
        catalog/nodes?max_stale=6s | 0 | 200
        catalog/nodes?stale        | 4 | 200
        session/list?max_stale=4s  | 0 | 500
        session/list?max_stale=6s  | 0 | 200
        session/list?stale         | 4 | 200
        kv/a?max_stale=4s          | 0 | 500
        kv/a?max_stale=6s          | 0 | 404
        """)
    void failsWithoutALeaderOnlyIfTheReadMustBeRepeated(String target, int discoveryMaxStale, int status)
            throws Exception {
        assertThat(get(new Servers(false), discoveryMaxStale, target).statusCode())
                .isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"canary, true, 404, 0", "canary, false, 500,", "other, false, 404, 5000"})
    void onlyTheLeaderServesACandidate(String instance, boolean hasLeader, int status, @Nullable String lastContact)
            throws Exception {
        HttpResponse<String> response = get(new Servers(hasLeader), 0, "kv/a/?recurse&stale&service-id=" + instance);

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.headers().firstValue("X-Consul-LastContact")).isEqualTo(Optional.ofNullable(lastContact));
    }

    /** Returns empty results. */
    private record Servers(boolean hasLeader) implements Router {
        @Override
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            boolean stale = method.routing().acceptsStale(request);
            if (!stale && !hasLeader) {
                return Reply.failed(new RpcException(ErrorCode.NO_LEADER, "No cluster leader"));
            }
            if (request instanceof KeyRequest read && read.serviceId().equals("canary")) {
                IndexedDirEntries tried = new IndexedDirEntries(
                        null,
                        new QueryMetaBuilder()
                                .lastContact(Duration.ofSeconds(stale ? 5 : 0))
                                .build(),
                        null,
                        new UUID(0, 1).toString());
                @SuppressWarnings("unchecked") // The response type of every method that takes a KeyRequest.
                R response = (R) tried;
                return Reply.of(new RpcResponse<>(response, Encodings.NONE));
            }
            String json = "{\"Index\":2,\"LastContact\":"
                    + Duration.ofSeconds(stale ? 5 : 0).toNanos() + "}";
            R result = JsonReader.decode(json.getBytes(StandardCharsets.UTF_8), method.replyCodec(), JsonMode.LENIENT);
            return Reply.of(new RpcResponse<>(result, Encodings.NONE));
        }
    }

    private static HttpResponse<String> get(Router router, int discoveryMaxStale, String target)
            throws IOException, InterruptedException {
        HttpSettings defaults = HttpSettings.defaults();
        LiveSettings settings = new LiveSettings(new HttpSettings(
                List.of(),
                List.of(),
                List.of(),
                0,
                true,
                Duration.ofSeconds(discoveryMaxStale),
                defaults.kvMaxValueSize(),
                defaults.txnMaxRequestLength(),
                defaults.maxConnectionsPerClient(),
                defaults.handshakeTimeout(),
                false,
                true,
                "allow",
                false,
                defaults.queryTimes(),
                null,
                defaults.timeouts(),
                0,
                0));
        ManualTimers timers = new ManualTimers(new ManualClock());
        AgentCache cache = new AgentCache(router, Clock.SYSTEM, timers, new Random(1), 10);
        Api api = new Api(router, cache, settings, "dc1", "here", () -> "");
        Routes routes = new Routes();
        ServerEndpoints.register(
                routes,
                api,
                new AclGuard(LocalPermissions.OFF, _ -> "", "here"),
                new EventStreams(api, timers, Runnable::run),
                _ -> "here");
        try (HttpServer server = new HttpServer(routes, settings);
                HttpClient client = HttpClient.newHttpClient()) {
            int port = server.bind(new InetSocketAddress("127.0.0.1", 0)).getPort();
            URI uri = URI.create("http://127.0.0.1:" + port + "/v1/" + target);
            return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
