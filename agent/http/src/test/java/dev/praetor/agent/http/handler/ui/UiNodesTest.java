package dev.praetor.agent.http.handler.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.HttpServer;
import dev.praetor.agent.http.HttpSettings;
import dev.praetor.agent.http.LiveSettings;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.catalog.IndexedNodeDump;
import dev.praetor.model.catalog.NodeInfo;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UiNodesTest {

    /** Responds as a Consul server does for a node without services or checks. */
    private record ConsulServer() implements Router {
        @Override
        @SuppressWarnings("unchecked") // both endpoints expect a node dump
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            NodeInfo node = new NodeInfo("", "n1", "", "", "127.0.0.1", null, null, null, null);
            R dump = (R) new IndexedNodeDump(null, List.of(node), QueryMetaCodec.ZERO);
            return Reply.of(new RpcResponse<>(dump, Encodings.NONE));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes", "node/n1"})
    void returnsEmptyListsWhereConsulsServersSendNull(String path) throws Exception {
        Router router = new ConsulServer();
        ManualClock clock = new ManualClock();
        LiveSettings settings = new LiveSettings(HttpSettings.defaults());
        AgentCache cache = new AgentCache(router, clock, new ManualTimers(clock), new Random(1), 10);
        Routes routes = new Routes();
        UiEndpoints.register(
                routes,
                new Api(router, cache, settings, "dc1", "here", () -> ""),
                () -> {
                    throw new AssertionError("only the metrics proxy reads the configuration");
                },
                Runnable::run,
                new AclGuard(LocalPermissions.OFF, _ -> "", "here"),
                List.of());
        try (HttpServer server = new HttpServer(routes, settings);
                HttpClient client = HttpClient.newHttpClient()) {
            int port = server.bind(new InetSocketAddress("127.0.0.1", 0)).getPort();
            URI uri = URI.create("http://127.0.0.1:" + port + "/v1/internal/ui/" + path);
            HttpResponse<String> response =
                    client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
            assertThat(response.body()).contains("\"Services\":[],\"Checks\":[]");
        }
    }
}
