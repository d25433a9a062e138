package dev.praetor.agent.http.handler.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.config.UiConfig;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.HttpSettings;
import dev.praetor.agent.http.InternalCalls;
import dev.praetor.agent.http.LiveSettings;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.reply.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Covers http-api.md row 159. */
class UiMetricsProxyTest {

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private HttpServer metrics;
    private InternalCalls calls;
    private volatile UiConfig config;

    @BeforeEach
    void start() throws IOException {
        metrics = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        metrics.createContext("/", UiMetricsProxyTest::respond);
        metrics.start();
        config = config(true);
        // The backend is also the proxy, which requests to a loopback address bypass.
        ProxySettings proxies = ProxySettings.of(Map.of("HTTP_PROXY", authority()));
        calls = new InternalCalls(
                new Routes()
                        .get("/v1/internal/ui/metrics-proxy/", "")
                        .handler(new AclGuard(LocalPermissions.OFF, request -> "", "n")
                                .withPermissions(new ConfiguredMetrics(() -> config, proxies, executor))),
                new LiveSettings(HttpSettings.defaults()));
    }

    private String authority() {
        return "127.0.0.1:" + metrics.getAddress().getPort();
    }

    private UiConfig config(boolean enabled) {
        return config(enabled, authority(), new UiConfig.Header("Transfer-Encoding", "not allowed"));
    }

    private static UiConfig config(boolean enabled, String authority, UiConfig.Header header) {
        return new UiConfig(
                enabled,
                "",
                "/ui/",
                "",
                List.of(),
                "",
                new UiConfig.MetricsProxy(
                        "http://" + authority + "/base",
                        List.of("/base/query", "/base/large", "/base/fail"),
                        List.of(new UiConfig.Header("X-Added", "yes"), header)),
                Map.of());
    }

    @AfterEach
    void stop() {
        metrics.stop(0);
        executor.shutdownNow();
    }

    private static void respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().toString();
        byte[] body = path.contains("large")
                ? new byte[9 << 20]
                : (path + " " + exchange.getRequestHeaders().getFirst("X-Added") + " "
                                + exchange.getRequestHeaders().getFirst("X-Consul-Token"))
                        .getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/vnd.x");
        exchange.getResponseHeaders().add("X-Backend", "here");
        exchange.getResponseHeaders().add("X-Backend", "again");
        exchange.getResponseHeaders().put("X-Host", exchange.getRequestHeaders().get("Host"));
        exchange.sendResponseHeaders(path.contains("fail") ? 503 : 200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private Response call(String path, InternalCalls.Parameter... parameters) {
        CompletableFuture<Response> response = new CompletableFuture<>();
        calls.get("/v1/internal/ui/metrics-proxy/" + path, List.of(parameters), "secret")
                .whenDone(outcome -> response.complete(((Outcome.Success<Response>) outcome).value()));
        return response.join();
    }

    private static String body(Response response) {
        return new String(response.body().bytes(), StandardCharsets.UTF_8);
    }

    @Test
    void forwardsRequestAndResponseButNotTheToken() {
        Response response = call("query", new InternalCalls.Parameter("query", "up{a=\"b\"}"));

        assertThat(response.status()).isEqualTo(200);
        assertThat(body(response)).isEqualTo("/base/query?query=up%7Ba%3D%22b%22%7D yes null");
        assertThat(response.headers())
                .anySatisfy(header -> assertThat(header.name().toLowerCase(Locale.ROOT) + header.value())
                        .isEqualTo("x-backendhere"))
                .contains(new Response.Header("x-backend", "again"))
                .anySatisfy(header -> assertThat(header.value()).isEqualTo("application/vnd.x"));
    }

    @Test
    void removesTheTokenFromTheQuery() {
        InternalCalls.Parameter token = new InternalCalls.Parameter("token", "secret");

        assertThat(body(call("query", token))).isEqualTo("/base/query yes null");
        assertThat(body(call("query", token, new InternalCalls.Parameter("query", "up"), token)))
                .isEqualTo("/base/query?query=up yes null");
    }

    @Test
    void sendsTheConfiguredHostHeader() {
        Response.Header backend = new Response.Header("x-host", authority());
        assertThat(call("query").headers()).contains(backend);

        config = config(true, authority(), new UiConfig.Header("host", "tenant.test"));

        assertThat(call("query").headers())
                .contains(new Response.Header("x-host", "tenant.test"))
                .doesNotContain(backend);
    }

    @Test
    void reachesTheBackendThroughTheHttpProxy() {
        config = config(true, "metrics.test", new UiConfig.Header("Accept", "*/*"));

        assertThat(body(call("query"))).isEqualTo("http://metrics.test/base/query yes null");
    }

    @Test
    void forwardsAnErrorResponse() {
        assertThat(call("fail").status()).isEqualTo(503);
    }

    @Test
    void forwardsOnlyAllowedPaths() {
        assertThat(call("nope").status()).isEqualTo(403);
        assertThat(call("").status()).isEqualTo(403);
    }

    @Test
    void rejectsAnOversizedResponse() {
        assertThat(call("large").status()).isEqualTo(502);
    }

    @Test
    void anUnreachableBackendIsABadGateway() {
        metrics.stop(0);

        assertThat(call("query").status()).isEqualTo(502);
    }

    /** Config.md section 9. */
    @Test
    void usesTheCurrentConfiguration() {
        assertThat(call("query").status()).isEqualTo(200);
        config = config(false);
        assertThat(call("query").status()).isEqualTo(404);
        config = config(true);
        assertThat(call("query").status()).isEqualTo(200);
    }
}
