package dev.praetor.envoy.proxy;

import dev.praetor.envoy.gateway.TerminatingGateway;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.rbac.PolicyVersion;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import java.util.List;

/**
 * The part of a registration that decides which intentions a proxy enforces.
 *
 * @param service a sidecar's destination, or a gateway's own name
 */
public record ProxyIdentity(String kind, String service) {

    /** Returns the version of the intentions to enforce; empty if the proxy enforces none or they are unknown. */
    public String policy(Reader reader) {
        try {
            return switch (kind) {
                case Proxy.SIDECAR -> reader.get(new PolicyVersion(service));
                case Proxy.TERMINATING_GATEWAY -> TerminatingGateway.policy(reader, service);
                default -> "";
            };
        } catch (UnavailableException e) {
            // The listener reports the cause. Intentions that are too large must not leave older ones in force.
            return e.isOversized() ? "oversized" : "";
        }
    }

    List<String> protectedServices(Reader reader) {
        return switch (kind) {
            case Proxy.SIDECAR -> List.of(service);
            case Proxy.TERMINATING_GATEWAY -> TerminatingGateway.services(reader, service);
            default -> List.of();
        };
    }
}
