package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.config.UiConfig;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.http.Connector;
import dev.praetor.base.http.ForwardedHeaders;
import dev.praetor.base.http.OpenResponse;
import dev.praetor.base.http.ResponseHead;
import dev.praetor.base.http.ResponseLimits;
import dev.praetor.base.http.SharedTls;
import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebRequest;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.text.RedactedUrl;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.protocol.auth.Permissions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code GET /v1/internal/ui/metrics-proxy/<path>}: proxies web UI requests to the metrics server (http-api.md row
 * 159). Responses are buffered, up to 8 MiB. The client's token is not forwarded. Returns 502 if the server is
 * unreachable.
 */
final class UiMetricsProxy implements LocalHandler {
    private static final Logger LOG = LoggerFactory.getLogger("agent.ui_metrics_proxy");
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_BYTES = 8 << 20;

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
    private final Connector connector;

    /**
     * Creates a proxy for the configured server.
     *
     * @param executor runs the requests, which block
     * @throws IllegalArgumentException if the server's URL is invalid
     */
    UiMetricsProxy(UiConfig ui, ProxySettings proxies, Executor executor) {
        base = URI.create(ui.metricsProxy().baseUrl());
        String path = base.getPath();
        paths = MetricsPath.of(path == null ? "" : path, ui);
        addedHeaders = ui.metricsProxy().addHeaders().stream()
                .filter(UiMetricsProxy::isSettable)
                .toList();
        this.executor = executor;
        connector = new Connector(proxies, SharedTls.system(), CONNECT_TIMEOUT, READ_TIMEOUT);
    }

    /** The client reserves some headers, such as {@code Connection}. */
    private static boolean isSettable(UiConfig.Header header) {
        boolean settable;
        try {
            ForwardedHeaders.requireValid(header.name(), header.value());
            settable = header.name().equalsIgnoreCase("Host")
                    ? !header.value().isEmpty()
                    : !ForwardedHeaders.filter(Map.of(header.name(), List.of(header.value())))
                            .isEmpty();
        } catch (IOException invalid) {
            settable = false;
        }
        if (!settable) {
            LOG.atWarn().addKeyValue("name", header.name()).log("cannot set a ui_config.metrics_proxy header");
        }
        return settable;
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
            Parameters forwarded = request.parameters().without("token");
            String query = forwarded.isEmpty() ? "" : "?" + forwarded.encode();
            return URI.create(base.getScheme() + "://" + base.getRawAuthority() + escaped + query);
        } catch (URISyntaxException | IllegalArgumentException unusable) {
            throw new HttpError(400, "Invalid path.");
        }
    }

    private Reply<Response> call(URI target, Request request) {
        LOG.atDebug().addKeyValue("to", RedactedUrl.of(target.toString())).log("proxying request");
        Map<String, List<String>> headers = headers(request);
        Deadline cancellation = Deadline.none();
        PendingReply<Response> reply = new PendingReply<>(cancellation::close);
        executor.execute(() -> {
            try (cancellation) {
                Url parsed = Url.parse(target.toString());
                // Credentials come only from add_headers.
                Url url = new Url(parsed.scheme(), "", parsed.authority(), parsed.path(), parsed.query());
                String host =
                        headers.getOrDefault("Host", List.of(url.authority())).getFirst();
                WebRequest forwarded = new WebRequest("GET", url, host, headers, new byte[0]);
                reply.succeed(response(connector.open(url, cancellation).send(forwarded, ResponseLimits.DEFAULT)));
            } catch (IOException failure) {
                LOG.atError().addKeyValue("error", Connector.describe(failure)).log("metrics proxy request failed");
                reply.succeed(new Response(502, null, List.of(), new byte[0]));
            } catch (RuntimeException | OutOfMemoryError failure) {
                reply.fail(failure);
            }
        });
        return reply;
    }

    private Map<String, List<String>> headers(Request request) {
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String name : FORWARDED_HEADERS) {
            String value = request.header(name);
            if (value != null) {
                headers.put(name, List.of(value));
            }
        }
        InetAddress client = request.remoteAddress().getAddress();
        if (client != null) {
            headers.put("X-Forwarded-For", List.of(client.getHostAddress()));
        }
        addedHeaders.forEach(header -> headers.put(header.name(), List.of(header.value())));
        return headers;
    }

    private static Response response(OpenResponse response) throws IOException {
        ResponseHead head = response.head();
        List<Response.Header> headers = Stream.concat(head.headers().entrySet().stream(), head.repeated().stream())
                .filter(header -> !DROPPED_HEADERS.contains(header.getKey()))
                .map(header -> new Response.Header(header.getKey(), header.getValue()))
                .toList();
        for (Response.Header header : headers) {
            ForwardedHeaders.requireValid(header.name(), header.value());
        }
        return new Response(head.code(), null, headers, response.body(MAX_BYTES));
    }
}
