package dev.praetor.agent.doctor;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.connect.ProxyStatus;
import dev.praetor.model.doctor.Finding;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The {@code doctor} check for an Envoy that no longer trusts the agent's certificate, such as after the machine joined a
 * new cluster. It keeps serving its old configuration, so its health checks still pass. Pure.
 */
final class ProxyCheck {

    private ProxyCheck() {}

    /** Returns a warning, or nothing if every healthy proxy has an xDS stream. */
    static List<Finding> of(List<ProxyStatus> proxies, List<HealthCheck> checks) {
        Map<String, Boolean> passing = checks.stream()
                .collect(Collectors.toMap(HealthCheck::serviceId, HealthCheck::isPassing, Boolean::logicalAnd));
        List<String> stale = proxies.stream()
                .filter(proxy -> proxy.state().equals(ProxyStatus.DISCONNECTED))
                .map(ProxyStatus::proxyId)
                .filter(id -> passing.getOrDefault(id, false))
                .toList();
        return stale.isEmpty()
                ? List.of()
                : List.of(Finding.warn(
                        "proxies",
                        "These proxies run but get no configuration from this agent: " + String.join(", ", stale),
                        "Unless they use the built-in proxy, restart them with the current CA file: praetor"
                                + " connect envoy"));
    }
}
