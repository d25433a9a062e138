package dev.praetor.agent.doctor;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.connect.ProxyStatus;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code doctor} check for an Envoy that runs without an xDS stream. It keeps serving its old intentions and
 * certificate, so its health checks still pass. The same holds for a resource that cannot be updated. Pure.
 *
 * <p>If the agent rejects the Envoy's token, the status says so. If the Envoy no longer trusts the agent's certificate, it
 * never identifies itself, and looks like the built-in proxy, which needs no stream. But such an Envoy keeps dialing the
 * TLS port, and the built-in proxy never does.
 */
final class ProxyCheck {
    private ProxyCheck() {}

    static List<Observation> of(List<ProxyStatus> proxies, List<HealthCheck> checks, boolean tlsPortDialed) {
        Map<String, Boolean> passing = checks.stream()
                .collect(Collectors.toMap(HealthCheck::serviceId, HealthCheck::isPassing, Boolean::logicalAnd));
        List<String> denied = new ArrayList<>();
        List<String> stale = new ArrayList<>();
        List<String> outdated = new ArrayList<>();
        for (ProxyStatus proxy : proxies) {
            if (proxy.wasDenied()) {
                denied.add(proxy.proxyId());
            } else if (proxy.state().equals(ProxyStatus.DEGRADED)
                    || proxy.state().equals(ProxyStatus.REJECTED)) {
                outdated.add(proxy.proxyId());
            } else if (tlsPortDialed
                    && proxy.state().equals(ProxyStatus.DISCONNECTED)
                    && passing.getOrDefault(proxy.proxyId(), false)) {
                stale.add(proxy.proxyId());
            }
        }
        return Stream.of(
                        observe(
                                Problem.PROXY_DENIED,
                                "These proxies get no new intentions or certificates, because their token is"
                                        + " rejected: ",
                                denied),
                        observe(
                                Problem.PROXY_DISCONNECTED,
                                "These proxies run but get no configuration from this agent: ",
                                stale),
                        observe(
                                Problem.PROXY_OUTDATED,
                                "A part of the configuration of these proxies cannot be built, or Envoy rejects it: ",
                                outdated))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Observation> observe(Problem problem, String message, List<String> ids) {
        return ids.isEmpty() ? List.of() : List.of(problem.observed(message + String.join(", ", ids), ids));
    }
}
