package dev.praetor.envoy.input;

import dev.praetor.model.catalog.GatewayService;
import java.util.Comparator;
import java.util.List;

/**
 * A service that the wildcard in an ingress or terminating gateway's config entry stands for.
 *
 * @param port the port of the ingress listener; 0 for a terminating gateway
 */
public record WildcardService(String name, int port) {
    /** Reduces a gateway's services, and sorts them. */
    public static List<WildcardService> of(List<GatewayService> services, String gatewayKind) {
        return services.stream()
                .filter(link -> link.fromWildcard()
                        && link.gatewayKind().equals(gatewayKind)
                        && !link.service().name().equals("*"))
                .map(link -> new WildcardService(link.service().name(), link.port()))
                .sorted(Comparator.comparing(WildcardService::name).thenComparingInt(WildcardService::port))
                .toList();
    }
}
