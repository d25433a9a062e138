package dev.praetor.agent.telemetry;

import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.RequestObserver;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import java.net.InetAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the {@code api.http} timing metric and logs HTTP API requests at DEBUG, or at ERROR if they fail.
 * Thread-safe.
 */
public final class HttpTelemetry implements RequestObserver {

    private static final Logger LOG = LoggerFactory.getLogger("agent.http");

    private static final String METRIC = "api.http";
    private static final Set<String> METHODS = Set.of("GET", "PUT", "POST", "DELETE", "HEAD", "OPTIONS", "PATCH");

    private final Metrics metrics;
    private final BooleanSupplier aclsEnabled;
    private final ConcurrentMap<String, ConcurrentMap<String, Sample>> times = new ConcurrentHashMap<>();

    public HttpTelemetry(Metrics metrics, BooleanSupplier aclsEnabled) {
        this.metrics = metrics;
        this.aclsEnabled = aclsEnabled;
    }

    @Override
    public void responded(Request request, String pattern, String escapedPath, String query, long nanoseconds) {
        time(request.method(), pattern, nanoseconds / 1e6);
        if (LOG.isDebugEnabled()) {
            LOG.atDebug()
                    .addKeyValue("method", request.method())
                    .addKeyValue("url", LoggedUrl.of(request, pattern, escapedPath, query))
                    .addKeyValue("from", from(request))
                    .addKeyValue("latency", GoDuration.format(nanoseconds))
                    .log("Request finished");
        }
    }

    @Override
    public void failed(Request request, String pattern, String escapedPath, String query, String error) {
        // Commands such as `kv export` look up their token to find out whether ACLs are enabled.
        boolean expected = !aclsEnabled.getAsBoolean() && escapedPath.equals("/v1/acl/token/self");
        (expected ? LOG.atDebug() : LOG.atError())
                .addKeyValue("method", request.method())
                .addKeyValue("url", LoggedUrl.of(request, pattern, escapedPath, query))
                .addKeyValue("from", from(request))
                .addKeyValue("error", LoggedUrl.error(request, error))
                .log("Request error");
    }

    private void time(String method, String pattern, double milliseconds) {
        if (!METHODS.contains(method)) {
            // Clients can send arbitrary method names, so these samples are not cached.
            metrics.named().add(milliseconds, METRIC, labels(method, pattern));
            return;
        }
        times.computeIfAbsent(pattern, key -> new ConcurrentHashMap<>())
                .computeIfAbsent(method, known -> metrics.sample(METRIC, labels(known, pattern)))
                .add(milliseconds);
    }

    /** {@code /v1/kv/} is shown as {@code v1_kv_}. */
    private static Label[] labels(String method, String pattern) {
        return new Label[] {
            new Label("method", method), new Label("path", pattern.substring(1).replace('/', '_'))
        };
    }

    private static String from(Request request) {
        InetAddress address = request.remoteAddress().getAddress();
        if (address == null) {
            return request.remoteAddress().getHostString();
        }
        return GoAddress.text(request.remoteAddress());
    }
}
