package dev.praetor.agent.doctor;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.connect.ProxyStatus;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The {@code doctor} check for an Envoy that no longer trusts the agent's certificate, such as after the machine joined a
 * new cluster. It keeps serving its old configuration, so its health checks still pass. Pure.
 *
 * <p>The built-in proxy is also healthy without an xDS stream. But such an Envoy keeps dialing the TLS port, and the
 * built-in proxy never does, so the check runs only after a connection to that port.
 */
final class ProxyCheck {

    private ProxyCheck() {}

    /** Returns a warning, or nothing if every healthy proxy has an xDS stream. */
    static List<Observation> of(List<ProxyStatus> proxies, List<HealthCheck> checks) {
        Map<String, Boolean> passing = checks.stream()
                .collect(Collectors.toMap(HealthCheck::serviceId, HealthCheck::isPassing, Boolean::logicalAnd));
        List<String> stale = proxies.stream()
                .filter(proxy -> proxy.state().equals(ProxyStatus.DISCONNECTED))
                .map(ProxyStatus::proxyId)
                .filter(id -> passing.getOrDefault(id, false))
                .toList();
        return stale.isEmpty()
                ? List.of()
                : List.of(Problem.PROXY_DISCONNECTED.observed(
                        "These proxies run but get no configuration from this agent: " + String.join(", ", stale),
                        stale));
    }
}
