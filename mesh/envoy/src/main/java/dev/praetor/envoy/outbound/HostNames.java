package dev.praetor.envoy.outbound;

import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.catalog.ServiceAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Builds clusters for instances with a host name. Envoy resolves only the host names that are part of a cluster. */
public final class HostNames {

    private static final Duration DNS_REFRESH = Duration.ofSeconds(10);

    private HostNames() {}

    /** Returns the cluster as a DNS cluster, or empty if no instance has a host name. */
    public static Optional<Message> cluster(
            Reader reader, Message cluster, Endpoints endpoints, boolean strict, boolean ipv6) {
        return reader.get(new NamedEndpoint(endpoints))
                .map(endpoint -> dns(cluster.with("eds_cluster_config", null), strict, ipv6)
                        .with("load_assignment.cluster_name", endpoints.name())
                        .with("load_assignment.endpoints", List.of(Message.of("lb_endpoints", List.of(endpoint)))));
    }

    /**
     * Makes a DNS cluster.
     *
     * @param strict whether Envoy uses all addresses of a host name instead of the first
     * @param ipv6 whether the proxy can use IPv6, which it then does for a name without an IPv4 address
     */
    public static Message dns(Message cluster, boolean strict, boolean ipv6) {
        return cluster.with("type", strict ? "STRICT_DNS" : "LOGICAL_DNS")
                .with("dns_refresh_rate", DNS_REFRESH)
                .with("dns_lookup_family", ipv6 ? "V4_PREFERRED" : "V4_ONLY");
    }

    /** The first healthy instance with a host name, or else an unhealthy one. A logical DNS cluster allows only one. */
    private record NamedEndpoint(Endpoints endpoints) implements Derived<Optional<Message>> {
        @Override
        public Optional<Message> compute(Reader reader) {
            return reader.get(endpoints.instances()).stream()
                    .filter(instance -> hasHostName(address(instance)))
                    .min(Comparator.comparing(instance -> !instance.healthy(endpoints.onlyPassing())))
                    .map(instance -> Endpoints.endpoint(
                            address(instance), instance.healthy(endpoints.onlyPassing()), instance.weight()));
        }

        private ServiceAddress address(Instance instance) {
            return instance.addressFrom(endpoints.callerDatacenter());
        }

        private static boolean hasHostName(ServiceAddress address) {
            return !address.address().isEmpty()
                    && !Addresses.isIp(address.address())
                    && Addresses.isPort(address.port());
        }
    }
}
