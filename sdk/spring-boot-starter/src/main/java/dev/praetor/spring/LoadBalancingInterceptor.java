package dev.praetor.spring;

import dev.praetor.client.Balancer;
import dev.praetor.client.Instance;
import dev.praetor.client.Pick;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.PraetorException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.support.HttpRequestWrapper;

/**
 * Sends requests for a host such as {@code orders} to a healthy instance of that service. The injected {@code
 * RestClient.Builder} already has this bean; add it to the clients that you build in another way. Thread-safe.
 */
public final class LoadBalancingInterceptor implements ClientHttpRequestInterceptor, AutoCloseable {

    private static final int MAX_BALANCERS = 64;
    private static final int MAX_ATTEMPTS = 3;
    private static final Pattern SINGLE_LABEL = Pattern.compile("(?!localhost$|\\d+$)[\\w-]+");

    /** Other requests are never repeated: the failed connection may have been for a redirect after their effect. */
    private static final Set<HttpMethod> IDEMPOTENT =
            Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS, HttpMethod.PUT, HttpMethod.DELETE);

    private final Live<PraetorProperties> properties;
    private final Function<String, Route> routes;
    private final RouteCache<Balancer> balancers;

    LoadBalancingInterceptor(PraetorClient client, LiveBindings bindings) {
        this.properties = bindings.live(PraetorProperties.class);
        this.routes = Route.selectedBy(bindings);
        this.balancers = new RouteCache<>(
                MAX_BALANCERS,
                route -> route.services(client)
                        .balancer(route.lookup(), route.selection().balancing()),
                balancer -> false,
                Balancer::close);
    }

    @Override
    public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
            throws IOException {
        Route route = route(request.getURI());
        if (route == null) {
            return execution.execute(request, body);
        }
        for (int attempt = 1; ; attempt++) {
            try (Pick pick = pick(route)) {
                try {
                    return execution.execute(redirect(request, pick.instance()), body);
                } catch (IOException failure) {
                    if (!isConnectFailure(failure)) {
                        throw failure;
                    }
                    pick.unreachable();
                    if (attempt == MAX_ATTEMPTS || !IDEMPOTENT.contains(request.getMethod())) {
                        throw failure;
                    }
                }
            }
        }
    }

    /** Returns null if the host is not a service. Uses the authority, because a name with an underscore is no host. */
    private @Nullable Route route(URI uri) {
        // Spring Cloud resolves its own scheme.
        if ("lb".equals(uri.getScheme())) {
            return null;
        }
        Route route = routes.apply(Objects.requireNonNullElse(uri.getRawAuthority(), ""));
        boolean service = route.listed()
                || SINGLE_LABEL.matcher(route.service()).matches()
                        && properties.get().discovery().exclude().stream().noneMatch(route.service()::equalsIgnoreCase);
        return service ? route : null;
    }

    /** Throws an {@link IOException}, which {@code RestClient} reports like any other failure to reach a host. */
    private Pick pick(Route route) throws IOException {
        try {
            return balancers.get(route).pick();
        } catch (PraetorException failure) {
            String hint = route.listed()
                    ? ""
                    : " If " + route.service() + " is a DNS name, add it to praetor.discovery.exclude.";
            throw new IOException(failure.getMessage() + hint, failure);
        }
    }

    /** Keeps the path and query as they are, because they are already encoded. */
    private static HttpRequest redirect(HttpRequest request, Instance instance) {
        URI original = request.getURI();
        String query = original.getRawQuery() == null ? "" : "?" + original.getRawQuery();
        String scheme = InstanceMetadata.isSecure(instance) ? "https" : original.getScheme();
        URI resolved = instance.uri(scheme, original.getRawPath() + query);
        return new HttpRequestWrapper(request) {
            @Override
            public URI getURI() {
                return resolved;
            }
        };
    }

    private static boolean isConnectFailure(IOException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException
                    || cause instanceof HttpConnectTimeoutException
                    || cause instanceof NoRouteToHostException
                    || cause instanceof UnknownHostException
                    || isConnectTimeout(cause)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Three libraries report it with the same type as a read timeout, after which the instance may have the request.
     * Apache HttpClient uses a subclass. Jetty and {@code HttpURLConnection} differ only in the message.
     */
    private static boolean isConnectTimeout(Throwable cause) {
        return cause instanceof SocketTimeoutException
                && (cause.getClass().getSimpleName().equals("ConnectTimeoutException")
                        || String.valueOf(cause.getMessage())
                                .toLowerCase(Locale.ROOT)
                                .startsWith("connect time"));
    }

    /** Stops watching all services. A later request starts watching its service again. */
    @Override
    public void close() {
        balancers.clear();
    }
}
