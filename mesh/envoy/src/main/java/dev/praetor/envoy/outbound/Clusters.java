package dev.praetor.envoy.outbound;

import dev.praetor.envoy.common.ConfigSources;
import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.common.HttpProtocols;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.chain.LeastRequestConfig;
import dev.praetor.model.config.chain.LoadBalancer;
import dev.praetor.model.config.chain.RingHashConfig;
import dev.praetor.model.config.entry.PassiveHealthCheck;
import dev.praetor.model.config.entry.UpstreamLimits;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds outbound clusters without their TLS settings. */
public final class Clusters {

    private static final long DEFAULT_MINIMUM_RING_SIZE = 1024;
    private static final long MAX_RING_SIZE = 8 << 20;

    private Clusters() {}

    /** Returns a cluster whose endpoints come over EDS. */
    static Message eds(String name, Duration connectTimeout, Caller caller) {
        return Message.of("name", name)
                .with("type", "EDS")
                .with("eds_cluster_config.eds_config", ConfigSources.ads(caller.fetchTimeout()))
                .with("connect_timeout", EnvoyRanges.positive(connectTimeout))
                .with("outlier_detection", Message.EMPTY);
    }

    /** Returns an EDS cluster that never falls back to unhealthy endpoints, however few are healthy. */
    static Message service(String name, Duration connectTimeout, Caller caller) {
        return eds(name, connectTimeout, caller)
                .with("alt_stat_name", name)
                .with("common_lb_config.healthy_panic_threshold", Message.EMPTY);
    }

    /** Returns a cluster that uses the first of its members that has healthy endpoints. */
    static Message aggregate(String name, Duration connectTimeout, List<String> members) {
        return Message.of("name", name)
                .with("alt_stat_name", name)
                .with("connect_timeout", EnvoyRanges.positive(connectTimeout))
                .with("lb_policy", "CLUSTER_PROVIDED")
                .with("cluster_type.name", "envoy.clusters.aggregate")
                .with(
                        "cluster_type.typed_config",
                        Message.any("envoy.extensions.clusters.aggregate.v3.ClusterConfig")
                                .with("clusters", members));
    }

    /** Returns a cluster that connects to the address that the application dialed. */
    static Message originalDestination(String name, Duration connectTimeout) {
        return Message.of("name", name)
                .with("type", "ORIGINAL_DST")
                .with("lb_policy", "CLUSTER_PROVIDED")
                .with("connect_timeout", EnvoyRanges.positive(connectTimeout));
    }

    /** Returns a cluster without endpoints. */
    static Message unreachable(String name) {
        return Message.of("name", name).with("type", "STATIC");
    }

    /** Applies an upstream's limits and passive health check, and the protocol. */
    static Message configure(Message cluster, UpstreamSettings settings, String protocol) {
        Message configured = cluster.with("circuit_breakers", circuitBreakers(settings.limits()))
                .with("outlier_detection", outlierDetection(settings.effectiveHealthCheck()));
        return Protocols.isHttp2(protocol) ? HttpProtocols.useHttp2(configured) : configured;
    }

    public static Message balance(Message cluster, @Nullable LoadBalancer balancer) {
        if (balancer == null || balancer.policy().isEmpty()) {
            return cluster;
        }
        Message balanced = cluster.with("lb_policy", balancer.policy().toUpperCase(Locale.ROOT));
        LeastRequestConfig leastRequest = balancer.leastRequestConfig();
        if (leastRequest != null && balancer.policy().equals("least_request")) {
            // Envoy's default is also its minimum.
            long choices = leastRequest.choiceCount();
            return balanced.with(
                    "least_request_lb_config",
                    Message.of("choice_count", choices < 2 ? null : EnvoyRanges.count(choices)));
        }
        RingHashConfig ring = balancer.ringHashConfig();
        if (ring != null && balancer.policy().equals("ring_hash")) {
            return balanced.with("ring_hash_lb_config", ringSizes(ring));
        }
        return balanced;
    }

    /** A size out of range counts as unset, because the largest ring would fill a small proxy's memory. */
    private static Message ringSizes(RingHashConfig ring) {
        Long minimum = ringSize(ring.minimumRingSize());
        Long maximum = ringSize(ring.maximumRingSize());
        boolean inverted = maximum != null && maximum < Objects.requireNonNullElse(minimum, DEFAULT_MINIMUM_RING_SIZE);
        return Message.of("minimum_ring_size", inverted ? maximum : minimum).with("maximum_ring_size", maximum);
    }

    private static @Nullable Long ringSize(long size) {
        return size > MAX_RING_SIZE ? null : EnvoyRanges.count(size);
    }

    public static Message circuitBreakers(@Nullable UpstreamLimits limits) {
        if (limits == null) {
            return Message.EMPTY;
        }
        return Message.of(
                "thresholds",
                List.of(Message.of("max_connections", limits.maxConnections())
                        .with("max_pending_requests", limits.maxPendingRequests())
                        .with("max_requests", limits.maxConcurrentRequests())));
    }

    private static Message outlierDetection(@Nullable PassiveHealthCheck check) {
        if (check == null) {
            return Message.EMPTY;
        }
        Integer consecutive = EnvoyRanges.nonNegative(check.consecutive5xx());
        return Message.of("consecutive_5xx", EnvoyRanges.count(check.maxFailures()))
                .withIf(consecutive != null, "consecutive_5xx", consecutive)
                .with("consecutive_gateway_failure", EnvoyRanges.nonNegative(check.consecutiveGatewayFailure()))
                .with(
                        "enforcing_consecutive_gateway_failure",
                        EnvoyRanges.percent(check.enforcingConsecutiveGatewayFailure()))
                .with("interval", EnvoyRanges.positive(check.interval()))
                .with("enforcing_consecutive_5xx", EnvoyRanges.percent(check.enforcingConsecutive5xx()))
                .with("max_ejection_percent", EnvoyRanges.percent(check.maxEjectionPercent()))
                .with("base_ejection_time", EnvoyRanges.positive(check.baseEjectionTime()));
    }
}
