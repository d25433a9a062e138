package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.config.UiConfig;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.go.GoHosts;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.text.RedactedUrl;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.SystemCas;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.protocol.auth.Permissions;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code GET /v1/internal/ui/metrics-proxy/<path>}: proxies web UI requests to the metrics server (http-api.md row
 * 159). Responses are buffered, up to 8 MiB. The client's token is not forwarded. Returns 502 if the server is
 * unreachable. The HTTP client is created on first use.
 */
final class UiMetricsProxy implements LocalHandler {
    private static final Logger log = LoggerFactory.getLogger("agent.ui_metrics_proxy");
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);
    private static final long MAX_BYTES = 8L << 20;

    /** The request headers that are forwarded. */
    private static final List<String> FORWARDED_HEADERS = List.of("Accept", "Cookie", "User-Agent");

    /** Headers that are hop-by-hop or that the agent sets itself. */
    private static final Set<String> DROPPED_HEADERS = Set.of(
            "connection",
            "content-length",
            "date",
            "keep-alive",
            "proxy-authenticate",
            "proxy-connection",
            "te",
            "trailer",
            "transfer-encoding",
            "upgrade");

    private final URI base;
    private final MetricsPath paths;
    private final List<UiConfig.Header> addedHeaders;
    private final Executor executor;
    private volatile @Nullable HttpClient client;

    /**
     * Creates a proxy for the configured server.
     *
     * @param executor reads the responses
     * @throws IllegalArgumentException if the server's URL is invalid
     */
    UiMetricsProxy(UiConfig ui, Executor executor) {
        base = URI.create(ui.metricsProxy().baseUrl());
        String path = base.getPath();
        paths = MetricsPath.of(path == null ? "" : path, ui);
        addedHeaders = ui.metricsProxy().addHeaders().stream()
                .filter(UiMetricsProxy::isSettable)
                .toList();
        this.executor = executor;
    }

    /** The JDK's client reserves some headers, such as {@code Host}. */
    private static boolean isSettable(UiConfig.Header header) {
        try {
            HttpRequest.newBuilder().setHeader(header.name(), header.value());
            return true;
        } catch (IllegalArgumentException rejected) {
            log.atWarn().addKeyValue("name", header.name()).log("cannot set a ui_config.metrics_proxy header");
            return false;
        }
    }

    /** Requires read permission on all nodes and services, because metrics cover all of them. */
    @Override
    public Function<Permissions, Reply<Response>> handle(Request request) {
        return permissions -> {
            requireAll(permissions, Resource.NODE, "all nodes");
            requireAll(permissions, Resource.SERVICE, "all services");
            return forward(request);
        };
    }

    private static void requireAll(Permissions permissions, Resource resource, String all) {
        if (!permissions.authorizer().allowsAll(resource, Access.READ)) {
            throw permissions.denied(resource, Access.READ, all);
        }
    }

    private Reply<Response> forward(Request request) {
        return switch (paths.of(request.argumentText())) {
            case MetricsPath.Verdict.Forbidden() -> Reply.of(new Response(403, null, List.of(), new byte[0]));
            case MetricsPath.Verdict.Invalid() -> throw new HttpError(400, "Invalid path.");
            case MetricsPath.Verdict.Allowed(String path) -> call(target(path, request), request);
        };
    }

    private URI target(String path, Request request) {
        try {
            String escaped = new URI(null, null, path, null).toASCIIString();
            String query = request.parameters().isEmpty()
                    ? ""
                    : "?" + request.parameters().encode();
            return URI.create(base.getScheme() + "://" + base.getRawAuthority() + escaped + query);
        } catch (URISyntaxException | IllegalArgumentException unusable) {
            throw new HttpError(400, "Invalid path.");
        }
    }

    private Reply<Response> call(URI target, Request request) {
        HttpClient client;
        try {
            // The HTTP client does its own name resolution.
            GoHosts.rejectNumber(String.valueOf(target.getHost()));
            client = client();
        } catch (UnknownHostException | TlsException e) {
            return Reply.of(failed(e));
        }
        log.atDebug().addKeyValue("to", RedactedUrl.of(target.toString())).log("proxying request");
        CompletableFuture<HttpResponse<byte[]>> pending = client.sendAsync(
                request(target, request),
                HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_BYTES));
        PendingReply<Response> reply = new PendingReply<>(() -> pending.cancel(true));
        CompletableFuture<Response> completed =
                pending.handle((response, error) -> error == null ? response(response) : failed(error));
        completed.thenAccept(reply::succeed).exceptionally(error -> {
            reply.fail(error);
            return null;
        });
        return reply;
    }

    private HttpRequest request(URI target, Request request) {
        HttpRequest.Builder outgoing = HttpRequest.newBuilder(target).GET().timeout(REQUEST_TIMEOUT);
        for (String name : FORWARDED_HEADERS) {
            String value = request.header(name);
            if (value != null) {
                outgoing.setHeader(name, value);
            }
        }
        InetAddress client = request.remoteAddress().getAddress();
        if (client != null) {
            outgoing.setHeader("X-Forwarded-For", client.getHostAddress());
        }
        addedHeaders.forEach(header -> outgoing.setHeader(header.name(), header.value()));
        return outgoing.build();
    }

    private static Response failed(Throwable error) {
        log.atError().addKeyValue("error", error.getMessage()).log("metrics proxy request failed");
        return new Response(502, null, List.of(), new byte[0]);
    }

    private static Response response(HttpResponse<byte[]> response) {
        List<Response.Header> headers = new ArrayList<>();
        for (Map.Entry<String, List<String>> header : response.headers().map().entrySet()) {
            if (!DROPPED_HEADERS.contains(header.getKey().toLowerCase(Locale.ROOT))
                    && !header.getKey().startsWith(":")) {
                header.getValue().forEach(value -> headers.add(new Response.Header(header.getKey(), value)));
            }
        }
        return new Response(response.statusCode(), null, headers, response.body());
    }

    private HttpClient.Builder builder() throws TlsException {
        if (!"https".equalsIgnoreCase(base.getScheme())) {
            return HttpClient.newBuilder();
        }
        ServerTrust trust = ServerTrust.of(SystemCas.of(System.getenv()).loadWithJdk());
        return HttpClient.newBuilder().sslContext(TlsContexts.with(null, trust));
    }

    private HttpClient client() throws TlsException {
        HttpClient created = client;
        if (created != null) {
            return created;
        }
        synchronized (this) {
            created = client;
            if (created == null) {
                created = builder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .followRedirects(HttpClient.Redirect.NEVER)
                        .connectTimeout(CONNECT_TIMEOUT)
                        .executor(executor)
                        .build();
                client = created;
            }
            return created;
        }
    }
}
