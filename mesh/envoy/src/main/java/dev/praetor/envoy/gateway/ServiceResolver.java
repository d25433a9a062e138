package dev.praetor.envoy.gateway;

import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.outbound.Names;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.chain.LoadBalancer;
import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceResolverSubset;
import dev.praetor.model.config.entry.ConfigEntry;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The parts of a service's resolver that mesh and terminating gateways apply. A service without one gets defaults. */
record ServiceResolver(String service) implements Derived<ServiceResolver.Value> {
    /** @param subsets by name; the empty name stands for the default subset, or for all instances */
    record Value(
            Map<String, ServiceResolverSubset> subsets,
            Duration connectTimeout,
            Duration requestTimeout,
            @Nullable LoadBalancer balancer) {
        /** Overrides the connect timeout of a cluster. */
        Message applyTimeout(Message cluster) {
            return cluster.withIf(connectTimeout.isPositive(), "connect_timeout", EnvoyRanges.positive(connectTimeout));
        }
    }

    private static final ServiceResolverSubset ALL_INSTANCES = new ServiceResolverSubset("", false);

    /** Returns the name of a subset's cluster, which is also its SNI. */
    static String sni(String subset, String service, String datacenter, String trustDomain) {
        return (subset.isEmpty() ? "" : subset + ".") + Names.sni(service, datacenter, trustDomain);
    }

    @Override
    public Value compute(Reader reader) {
        ServiceResolverConfigEntry entry = reader.get(new ByName()).get(service);
        if (entry == null) {
            return new Value(Map.of("", ALL_INSTANCES), Duration.ZERO, Duration.ZERO, null);
        }
        Map<String, ServiceResolverSubset> subsets =
                new TreeMap<>(Objects.requireNonNullElse(entry.subsets(), Map.of()));
        subsets.put("", subsets.getOrDefault(entry.defaultSubset(), ALL_INSTANCES));
        return new Value(
                Collections.unmodifiableMap(subsets),
                entry.connectTimeout(),
                entry.requestTimeout(),
                entry.loadBalancer());
    }

    /** One query serves all services. */
    private record ByName() implements Derived<Map<String, ServiceResolverConfigEntry>> {
        @Override
        public Map<String, ServiceResolverConfigEntry> compute(Reader reader) {
            return reader.get(new Input.Entries(ServiceResolverConfigEntry.KIND)).stream()
                    .collect(Collectors.toUnmodifiableMap(ConfigEntry::name, ServiceResolverConfigEntry.class::cast));
        }
    }
}
