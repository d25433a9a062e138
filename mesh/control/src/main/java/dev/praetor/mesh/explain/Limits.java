package dev.praetor.mesh.explain;

import dev.praetor.base.go.GoDuration;
import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.DiscoveryGraphNode;
import dev.praetor.model.chain.DiscoveryRoute;
import dev.praetor.model.config.chain.ServiceRoute;
import dev.praetor.model.config.chain.ServiceRouteDestination;
import dev.praetor.model.config.entry.UpstreamConfig;
import dev.praetor.model.config.entry.UpstreamConfigCodec;
import dev.praetor.model.config.entry.UpstreamLimits;
import dev.praetor.model.config.entry.UpstreamLimitsCodec;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.LooseReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lists the timeouts and limits of an upstream. Most are Envoy's defaults, which no configuration shows. Pure. */
final class Limits {

    private static final Duration DEFAULT_REQUEST_TIMEOUT = Duration.ofSeconds(15);
    private static final int DEFAULT_CIRCUIT_BREAKER = 1_024;

    private Limits() {}

    static List<String> of(Facts facts) {
        CompiledDiscoveryChain chain = facts.chain().value();
        if (chain == null || facts.source().gatewayKind().isPresent()) {
            return List.of();
        }
        UpstreamLimits limits = Objects.requireNonNullElse(
                config(facts.source(), facts.destination(), "limits").limits(), UpstreamLimitsCodec.INSTANCE.zero());
        String connections =
                "Each sidecar opens at most " + orDefault(limits.maxConnections()) + " connections per target";
        String where = " (Limits in the UpstreamConfig of the service-defaults of "
                + facts.source().name() + ").";
        if (chain.protocol().equals("tcp")) {
            return List.of(connections + where);
        }
        return List.of(
                requestTimeouts(chain),
                connections + ", with " + orDefault(limits.maxConcurrentRequests()) + " active and "
                        + orDefault(limits.maxPendingRequests()) + " pending requests" + where);
    }

    /** Reads one key of an upstream's free-form config. Proxies ignore an invalid value, and so does this. */
    static UpstreamConfig config(Source source, String destination, String key) {
        Map<String, Object> selected = new HashMap<>();
        source.upstream(destination).map(Upstream::config).ifPresent(selected::putAll);
        selected.keySet().removeIf(name -> !name.equalsIgnoreCase(key));
        try {
            return LooseReader.read(selected, UpstreamConfigCodec.INSTANCE).value();
        } catch (JsonException | IllegalArgumentException _) {
            return UpstreamConfigCodec.INSTANCE.zero();
        }
    }

    private static int orDefault(@Nullable Integer limit) {
        return limit == null || limit < 0 ? DEFAULT_CIRCUIT_BREAKER : limit;
    }

    /** A resolver's timeout applies only if the chain starts with the resolver. */
    private static String requestTimeouts(CompiledDiscoveryChain chain) {
        DiscoveryGraphNode start = chain.node(chain.startNode());
        if (start.resolver() != null) {
            return "The request timeout is " + timeout(start.resolver().requestTimeout())
                    + " (RequestTimeout in a service-resolver).";
        }
        List<String> timeouts = start.routes() == null
                ? List.of(timeout(Duration.ZERO))
                : start.routes().stream()
                        .map(Limits::routeTimeout)
                        .map(Limits::timeout)
                        .distinct()
                        .toList();
        return "The request timeout is " + (timeouts.size() == 1 ? "" : "set per route: ") + Phrases.list(timeouts)
                + " (RequestTimeout in a service-router; a resolver's does not apply).";
    }

    private static Duration routeTimeout(DiscoveryRoute route) {
        return Optional.ofNullable(route.definition())
                .map(ServiceRoute::destination)
                .map(ServiceRouteDestination::requestTimeout)
                .orElse(Duration.ZERO);
    }

    private static String timeout(Duration configured) {
        return configured.isNegative()
                ? "off"
                : GoDuration.format(configured.isZero() ? DEFAULT_REQUEST_TIMEOUT : configured);
    }
}
