package dev.praetor.mesh.explain;

import static dev.praetor.model.connect.ConnectionStep.BROKEN;
import static dev.praetor.model.connect.ConnectionStep.OK;
import static dev.praetor.model.connect.ConnectionStep.UNKNOWN;
import static dev.praetor.model.connect.ConnectionStep.WARNING;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.input.Instance;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.Suspicions;
import dev.praetor.model.chain.DiscoveryTarget;
import dev.praetor.model.connect.ConnectionStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that a branch has an instance that proxies would send traffic to. Pure. */
final class InstanceSteps {

    static final String READ_ALL = "Use a token with service:read and node:read on all instances.";

    private static final String NAME = "Instances";

    private InstanceSteps() {}

    /** Returns the steps to the branch's primary target and, if one is broken, to the failover that takes over. */
    static List<ConnectionStep> of(Facts facts, Branch branch) {
        List<ConnectionStep> primary = path(facts, branch.primary());
        ConnectionStep broken = firstBroken(primary);
        if (broken == null) {
            return primary;
        }
        // Proxies fail over on the health of the endpoints they know, not on that of later hops.
        if (failsOver(facts, branch.primary())) {
            for (DiscoveryTarget target : branch.failover()) {
                List<ConnectionStep> failover = path(facts, target);
                if (firstBroken(failover) == null) {
                    return failover.stream()
                            .map(step -> step.name().equals(NAME) ? failedOver(broken, step) : step)
                            .toList();
                }
            }
        }
        return primary;
    }

    private static boolean failsOver(Facts facts, DiscoveryTarget target) {
        return (of(facts, target).status().equals(BROKEN) && !hasHealthyEndpoint(facts, target))
                || firstBroken(HopSteps.visible(facts, target)) != null;
    }

    /** An instance with the wrong certificate still counts as healthy. */
    private static boolean hasHealthyEndpoint(Facts facts, DiscoveryTarget target) {
        IndexedCheckServiceNodes found = facts.instancesOf(target).value();
        return found != null
                && target.peer().isEmpty()
                && Instance.of(Lists.orEmpty(found.nodes()), target.service(), target.datacenter()).stream()
                        .anyMatch(instance -> instance.healthy(target.subset().onlyPassing())
                                && Addresses.isIp(address(facts, target, instance)));
    }

    private static String address(Facts facts, DiscoveryTarget target, Instance instance) {
        boolean direct = Hops.gatewayDatacenters(target, facts.datacenter()).isEmpty();
        return (direct ? instance.addressFrom(facts.datacenter()) : instance.lan()).address();
    }

    private static ConnectionStep failedOver(ConnectionStep broken, ConnectionStep failover) {
        String detail = broken.detail() + " Traffic fails over. " + failover.detail();
        return new ConnectionStep(NAME, failover.status().equals(UNKNOWN) ? UNKNOWN : WARNING, detail, broken.fix());
    }

    private static List<ConnectionStep> path(Facts facts, DiscoveryTarget target) {
        return Stream.of(HopSteps.before(facts, target), List.of(of(facts, target)), HopSteps.after(facts, target))
                .flatMap(List::stream)
                .toList();
    }

    private static @Nullable ConnectionStep firstBroken(List<ConnectionStep> steps) {
        return steps.stream()
                .filter(step -> step.status().equals(BROKEN))
                .findFirst()
                .orElse(null);
    }

    private static ConnectionStep of(Facts facts, DiscoveryTarget target) {
        String name = Phrases.target(target, facts.datacenter());
        Lookup<IndexedCheckServiceNodes> lookup = facts.instancesOf(target);
        IndexedCheckServiceNodes found = lookup.value();
        if (found == null) {
            return new ConnectionStep(
                    NAME, UNKNOWN, "Cannot read the instances of " + name + ": " + lookup.error(), "");
        }
        if (!target.peer().isEmpty()) {
            return HopSteps.imported(NAME, name, target, found);
        }
        List<CheckServiceNode> nodes = Objects.requireNonNullElse(found.nodes(), List.of());
        List<String> hostNames = new ArrayList<>();
        List<String> unhealthy = new ArrayList<>();
        List<String> otherNames = new ArrayList<>();
        for (CheckServiceNode node : nodes) {
            for (Instance instance : Instance.of(List.of(node), target.service(), target.datacenter())) {
                String address = address(facts, target, instance);
                if (!Addresses.isIp(address)) {
                    hostNames.add(Phrases.instance(node) + " (" + address + ")");
                } else if (!instance.healthy(target.subset().onlyPassing())) {
                    unhealthy.add(Phrases.instance(node) + " (" + cause(node) + ")");
                } else if (!instance.service().equals(target.service())) {
                    otherNames.add(Phrases.instance(node) + " (" + instance.service() + ")");
                }
            }
        }
        int usable = nodes.size() - hostNames.size() - unhealthy.size() - otherNames.size();
        if (usable == 0 && found.meta().resultsFilteredByAcls()) {
            return new ConnectionStep(NAME, UNKNOWN, "ACLs hide instances of " + name + ".", READ_ALL);
        }
        if (nodes.isEmpty()) {
            return facts.unregistered().contains(target.id()) ? Phrases.unregistered(NAME, name) : none(name, target);
        }
        String detail = name + ": " + usable + " of " + nodes.size()
                + (Hops.isTerminated(found) ? " terminating gateways" : "") + " can receive traffic.";
        List<String> fixes = new ArrayList<>();
        if (!hostNames.isEmpty()) {
            detail += " Left out for a host name address: " + Phrases.list(hostNames) + ".";
            fixes.add("Register each sidecar with an IP address.");
        }
        if (!otherNames.isEmpty()) {
            detail += " Registered in another letter case, so the certificate check fails: " + Phrases.list(otherNames)
                    + ".";
            fixes.add("Spell the service's name the same way in its registration, upstreams and config entries.");
        }
        if (!unhealthy.isEmpty()) {
            detail += " Unhealthy: " + Phrases.list(unhealthy) + ".";
            fixes.add("Make sure that the service and its sidecar are running and pass their checks.");
        }
        return new ConnectionStep(
                NAME, usable == 0 ? BROKEN : fixes.isEmpty() ? OK : WARNING, detail, String.join(" ", fixes));
    }

    private static ConnectionStep none(String name, DiscoveryTarget target) {
        String filter = target.subset().filter();
        return filter.isEmpty()
                ? new ConnectionStep(
                        NAME, BROKEN, name + " has no instance in the mesh.", Phrases.registerSidecar(target.service()))
                : new ConnectionStep(
                        NAME,
                        BROKEN,
                        "No sidecar matches the filter of " + name + ": " + filter,
                        "Register a matching instance or change the subset. Filters see the sidecar's tags and"
                                + " metadata.");
    }

    private static String cause(CheckServiceNode node) {
        return Stream.ofNullable(node.checks())
                .flatMap(List::stream)
                .filter(check -> !check.isPassing())
                .min(Comparator.comparing((HealthCheck check) -> !check.isCritical()))
                .map(check -> check.isSuspicion()
                        ? "check " + GoQuote.quote(Suspicions.markedBy(check.checkId())) + " is suspect"
                        : "check " + GoQuote.quote(check.name()) + " is " + check.status())
                .orElse("weight 0");
    }
}
