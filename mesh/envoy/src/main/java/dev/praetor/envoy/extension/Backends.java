package dev.praetor.envoy.extension;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.Authority;
import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.common.HttpProtocols;
import dev.praetor.envoy.outbound.RouteCheck;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds or creates the clusters that extensions call.
 *
 * @param manifest null to validate arguments without a proxy, as if every service were an upstream
 */
record Backends(@Nullable Manifest manifest) {
    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The server that an extension calls.
     *
     * @param definition the cluster to add, unless the server is one of the proxy's upstreams
     */
    record Backend(String cluster, @Nullable Duration timeout, List<Message> definition) {}

    /** Returns whether a cluster leads to a service or to one of its subsets. */
    static boolean isClusterOf(String cluster, String service) {
        return cluster.matches("(?:.*~)?(?:[^.]+\\.)?" + Pattern.quote(service) + "\\.default\\.[^.]+\\.internal\\..*");
    }

    /** Returns the cluster of the upstream that an argument's {@code Name} refers to. */
    String upstream(Arguments service) {
        String name = service.required("Name");
        if (manifest == null) {
            return name;
        }
        Optional<String> cluster = manifest.resources(ResourceType.CLUSTER).keySet().stream()
                .filter(candidate -> isClusterOf(candidate, name))
                .min(Comparator.comparingInt(String::length));
        if (cluster.isEmpty() && manifest.problems().stream().anyMatch(Manifest.Problem::waiting)) {
            throw UnavailableException.waiting("waiting for the upstream " + GoQuote.quote(name));
        }
        return cluster.orElseThrow(
                () -> service.invalid("Name", GoQuote.quote(name) + " is not an upstream of the proxy"));
    }

    /** Reads a {@code Target}: an upstream, or a loopback address, since that traffic is not encrypted. */
    Backend target(Arguments target, String localCluster, boolean grpc) {
        Duration timeout = target.duration("Timeout");
        String uri = target.string("URI");
        if (uri.isEmpty() == target.object("Service").string("Name").isEmpty()) {
            throw target.invalid("URI", "set exactly one of Service and URI");
        }
        if (uri.isEmpty()) {
            return new Backend(upstream(target.object("Service")), timeout, List.of());
        }
        Authority server =
                Authority.parse("Target.URI", uri.replaceFirst("^[a-z]+://", "").replaceFirst("^::1:", "[::1]:"));
        if (!List.of("localhost", Addresses.LOOPBACK, "::1").contains(server.host())) {
            throw target.invalid(
                    "URI", "the host " + GoQuote.quote(server.host()) + " is not localhost, 127.0.0.1 or ::1");
        }
        Message cluster = Addresses.cluster(localCluster, server.address())
                .with("type", server.host().equals("localhost") ? "STRICT_DNS" : "STATIC")
                .with("connect_timeout", EnvoyRanges.positive(timeout));
        return new Backend(localCluster, timeout, List.of(grpc ? HttpProtocols.useHttp2(cluster) : cluster));
    }

    static Message grpcService(Arguments service, Backend backend) {
        return Message.of("envoy_grpc.cluster_name", backend.cluster())
                .with("envoy_grpc.authority", service.headerText("Authority"))
                .with("timeout", backend.timeout())
                .with("initial_metadata", headers(service.objects("InitialMetadata")));
    }

    static List<Message> headers(List<Arguments> headers) {
        return headers.stream().map(Backends::header).toList();
    }

    private static Message header(Arguments header) {
        RouteCheck.addedHeader(header.required("Key"), header.string("Value"));
        return Message.of("key", header.string("Key")).with("value", header.string("Value"));
    }

    /** Reads a {@code RetryPolicy}; null if it sets nothing. */
    static @Nullable Message retryPolicy(Arguments policy) {
        Arguments backOff = policy.object("RetryBackOff");
        Duration base = backOff.duration("BaseInterval");
        Duration max = backOff.duration("MaxInterval");
        Message retries = Message.of("num_retries", policy.number("NumRetries"));
        if (base != null || max != null) {
            base = Objects.requireNonNullElse(base, DEFAULT_TIMEOUT);
            if (!base.isPositive() || (max != null && max.compareTo(base) < 0)) {
                throw backOff.invalid("BaseInterval", "must be positive and at most MaxInterval");
            }
            retries = retries.with("retry_back_off.base_interval", EnvoyRanges.positive(base))
                    .with("retry_back_off.max_interval", EnvoyRanges.positive(max));
        }
        return retries.equals(Message.EMPTY) ? null : retries;
    }
}
