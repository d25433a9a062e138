package dev.praetor.envoy.gateway;

import dev.praetor.envoy.outbound.UpstreamSettings;
import dev.praetor.model.config.entry.UpstreamLimits;
import dev.praetor.model.config.entry.UpstreamLimitsCodec;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the services of an API gateway, and merges the limits that its routes set for each. Not thread-safe. */
final class ApiLimits {

    private final Map<String, UpstreamLimits> byService = new TreeMap<>();

    /** All routes to a service share one cluster, so the lowest limit and the first passive health check apply. */
    void add(String service, @Nullable UpstreamLimits limits) {
        byService.merge(
                service,
                Objects.requireNonNullElse(limits, UpstreamLimitsCodec.ZERO),
                (first, next) -> combine(first, next, Math::min));
    }

    /** Adds the services' clusters. A service takes the limits that no route sets from the gateway's defaults. */
    void addTo(Gateway gateway, @Nullable UpstreamLimits defaults) {
        byService.forEach((service, own) -> {
            UpstreamLimits merged =
                    combine(own, Objects.requireNonNullElse(defaults, UpstreamLimitsCodec.ZERO), (first, _) -> first);
            gateway.addUpstream(
                    service, UpstreamSettings.limitedBy(merged.equals(UpstreamLimitsCodec.ZERO) ? null : merged, null));
        });
    }

    private static UpstreamLimits combine(UpstreamLimits first, UpstreamLimits second, BinaryOperator<Integer> choice) {
        return new UpstreamLimits(
                combine(first.maxConnections(), second.maxConnections(), choice),
                combine(first.maxPendingRequests(), second.maxPendingRequests(), choice),
                combine(first.maxConcurrentRequests(), second.maxConcurrentRequests(), choice),
                first.passiveHealthCheck() == null ? second.passiveHealthCheck() : first.passiveHealthCheck());
    }

    /** Zero means unset. */
    private static @Nullable Integer combine(
            @Nullable Integer first, @Nullable Integer second, BinaryOperator<Integer> choice) {
        return Stream.of(first, second)
                .filter(limit -> limit != null && limit > 0)
                .reduce(choice)
                .orElse(null);
    }
}
