package dev.praetor.mesh.explain;

import static dev.praetor.model.connect.ConnectionStep.BROKEN;
import static dev.praetor.model.connect.ConnectionStep.OK;
import static dev.praetor.model.connect.ConnectionStep.UNKNOWN;
import static dev.praetor.model.connect.ConnectionStep.WARNING;

import dev.praetor.base.Lists;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.connect.ConnectionStep;
import dev.praetor.model.connect.ProxyStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks the xDS status of the local proxies on the way. It reports only on proxies that the caller's token found in
 * the catalog. Pure.
 */
final class ProxySteps {

    private static final String NAME = "Proxies";

    private ProxySteps() {}

    static List<ConnectionStep> of(Facts facts) {
        Map<String, ProxyStatus> statuses = new HashMap<>();
        facts.proxies().forEach(status -> statuses.put(key(status.node(), status.proxyId()), status));
        Map<String, Map<String, CheckServiceNode>> sidecars = new LinkedHashMap<>();
        collect(sidecars, facts.source().name(), facts.source().instances());
        for (Branch branch : facts.branches()) {
            IndexedCheckServiceNodes found = facts.instancesOf(branch.primary()).value();
            if (found != null
                    && found.nodes() != null
                    && branch.primary().peer().isEmpty()
                    && branch.primary().datacenter().equals(facts.datacenter())) {
                collect(sidecars, branch.primary().service(), found.nodes());
            }
        }
        Lookup<IndexedCheckServiceNodes> gateways = facts.hops().meshGateways().get(facts.datacenter());
        if (gateways != null && gateways.value() != null) {
            collect(sidecars, "mesh gateways", Lists.orEmpty(gateways.value().nodes()));
        }
        List<ConnectionStep> steps = new ArrayList<>();
        sidecars.forEach((service, byKey) -> steps.add(step(service, byKey, statuses)));
        return steps;
    }

    private static void collect(
            Map<String, Map<String, CheckServiceNode>> sidecars, String service, List<CheckServiceNode> instances) {
        for (CheckServiceNode instance : instances) {
            if (instance.node() != null
                    && instance.service() != null
                    && !instance.service().kind().isEmpty()) {
                sidecars.computeIfAbsent(service, _ -> new LinkedHashMap<>())
                        .put(key(instance.node().node(), instance.service().id()), instance);
            }
        }
    }

    private static String key(String node, String proxyId) {
        return node + "\0" + proxyId;
    }

    private static ConnectionStep step(
            String service, Map<String, CheckServiceNode> sidecars, Map<String, ProxyStatus> statuses) {
        List<ProxyStatus> known = sidecars.keySet().stream()
                .flatMap(key -> Stream.ofNullable(statuses.get(key)))
                .toList();
        List<ProxyStatus> troubled = known.stream()
                .filter(status -> !status.state().equals(ProxyStatus.SYNCED)
                        && !status.state().equals(ProxyStatus.SYNCING))
                .toList();
        int elsewhere = sidecars.size() - known.size();
        String detail = service + ": " + (known.size() - troubled.size()) + " of " + sidecars.size() + " configured."
                + (elsewhere == 0 ? "" : " This agent has no status for " + elsewhere + ".");
        if (troubled.isEmpty()) {
            return elsewhere == 0
                    ? new ConnectionStep(NAME, OK, detail, "")
                    : new ConnectionStep(
                            NAME,
                            UNKNOWN,
                            detail,
                            "Run praetor connect proxies against the agents that the other sidecars use.");
        }
        boolean allDown = troubled.size() == sidecars.size()
                && troubled.stream().noneMatch(status -> status.state().equals(ProxyStatus.DEGRADED));
        return new ConnectionStep(
                NAME,
                allDown ? BROKEN : WARNING,
                detail + " "
                        + Phrases.list(
                                troubled.stream().map(ProxySteps::describe).toList()) + ".",
                fix(troubled.getFirst()));
    }

    private static String describe(ProxyStatus status) {
        return status.proxyId() + " on " + status.node() + " is " + status.state()
                + (status.problems().isEmpty() ? "" : " (" + Phrases.list(status.problems()) + ")");
    }

    private static String fix(ProxyStatus status) {
        if (status.wasDenied()) {
            return "Restart the proxy with a token that has service:write on " + status.service() + ".";
        }
        return switch (status.state()) {
            case ProxyStatus.DISCONNECTED ->
                "Unless it uses the built-in proxy, start Envoy on " + status.node()
                        + ": praetor connect envoy -proxy-id " + Phrases.shell(status.proxyId());
            case ProxyStatus.WAITING ->
                "Check that the agent reaches the servers and that the proxy's token has service:write on "
                        + status.service() + ".";
            default -> "Correct the setting that the message names, in the registration or a config entry.";
        };
    }
}
