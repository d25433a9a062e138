package dev.praetor.mesh.explain;

import static dev.praetor.model.connect.ConnectionStep.BROKEN;
import static dev.praetor.model.connect.ConnectionStep.OK;
import static dev.praetor.model.connect.ConnectionStep.UNKNOWN;
import static dev.praetor.model.connect.ConnectionStep.WARNING;

import dev.praetor.base.Lists;
import dev.praetor.envoy.input.Instance;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.chain.DiscoveryTarget;
import dev.praetor.model.connect.ConnectionStep;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.peering.Peering;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the gateways and peerings between a source and a target. Pure. */
final class HopSteps {

    private static final String GATEWAY = "Gateway";
    private static final String PEERING = "Peering";

    private HopSteps() {}

    /** Returns the steps that precede the target's instances. */
    static List<ConnectionStep> before(Facts facts, DiscoveryTarget target) {
        return before(facts, target, Hops.gatewayDatacenters(target, facts.datacenter()));
    }

    /** Returns those of {@link #before} whose state the source's proxy knows. */
    static List<ConnectionStep> visible(Facts facts, DiscoveryTarget target) {
        return before(
                facts,
                target,
                Hops.gatewayDatacenters(target, facts.datacenter()).stream()
                        .limit(1)
                        .toList());
    }

    private static List<ConnectionStep> before(Facts facts, DiscoveryTarget target, List<String> datacenters) {
        List<ConnectionStep> steps = new ArrayList<>();
        Lookup<Optional<Peering>> peering = facts.hops().peerings().get(target.peer());
        if (peering != null) {
            steps.add(peering(target.peer(), peering));
        }
        for (String datacenter : datacenters) {
            Lookup<IndexedCheckServiceNodes> gateways =
                    facts.hops().meshGateways().get(datacenter);
            if (gateways != null) {
                steps.add(health(
                        "mesh gateways in " + datacenter,
                        gateways,
                        "Start one in " + datacenter + ": praetor connect envoy -gateway=mesh -register"));
            }
        }
        return steps;
    }

    /** Returns the step for the instances behind a target's terminating gateways, if it has any. */
    static List<ConnectionStep> after(Facts facts, DiscoveryTarget target) {
        return Stream.ofNullable(facts.hops().linked().get(target.id()))
                .map(linked -> health(
                        "instances of " + Phrases.target(target, facts.datacenter())
                                + " behind the terminating gateway",
                        linked,
                        "Register a healthy instance of " + target.service() + "."))
                .toList();
    }

    /** Checks the peer's mesh gateways, which are all that this cluster knows of the target's instances. */
    static ConnectionStep imported(String step, String name, DiscoveryTarget target, IndexedCheckServiceNodes found) {
        if (Lists.orEmpty(found.nodes()).isEmpty() && !found.meta().resultsFilteredByAcls()) {
            return new ConnectionStep(
                    step,
                    BROKEN,
                    name + " has not been imported as a mesh service.",
                    "In the peer, add " + target.service()
                            + " to the exported-services entry, give it a sidecar and start a mesh gateway.");
        }
        ConnectionStep gateways =
                health("mesh gateways that lead to " + name, Lookup.of(found), "Check the peer's mesh gateways.");
        return new ConnectionStep(step, gateways.status(), gateways.detail(), gateways.fix());
    }

    private static ConnectionStep peering(String peer, Lookup<Optional<Peering>> lookup) {
        Optional<Peering> found = lookup.value();
        if (found == null) {
            return lookup.code() == ErrorCode.PEERING_DISABLED
                    ? new ConnectionStep(
                            PEERING,
                            BROKEN,
                            "Cluster peering is disabled.",
                            "Set peering { enabled = true } on the servers.")
                    : new ConnectionStep(
                            PEERING, UNKNOWN, "Cannot read the peering " + peer + ": " + lookup.error(), "");
        }
        String establish = "a token in the peer, and run praetor peering establish -name " + Phrases.shell(peer)
                + " -peering-token TOKEN";
        if (found.isEmpty()) {
            return new ConnectionStep(
                    PEERING, BROKEN, "There is no peering named " + peer + ".", "Generate " + establish);
        }
        String replace = "Once it is gone, generate " + establish;
        String state = found.get().state();
        String detail = "The peering " + peer + " is " + state.toLowerCase(Locale.ROOT) + ".";
        String inspect = "praetor peering read -name " + Phrases.shell(peer);
        return switch (state) {
            case Peering.ACTIVE -> new ConnectionStep(PEERING, OK, detail, "");
            case Peering.DELETING -> new ConnectionStep(PEERING, BROKEN, detail, replace);
            // A peering that this cluster has accepted cannot be replaced by one that it dials.
            case Peering.TERMINATED ->
                new ConnectionStep(
                        PEERING,
                        BROKEN,
                        detail,
                        "Run praetor peering delete -name " + Phrases.shell(peer) + ". " + replace);
            // Traffic does not need the stream once the service has been imported.
            default -> new ConnectionStep(PEERING, WARNING, detail + " Imported services are not updated.", inspect);
        };
    }

    private static ConnectionStep health(String subject, Lookup<IndexedCheckServiceNodes> lookup, String fix) {
        IndexedCheckServiceNodes found = lookup.value();
        if (found == null) {
            return new ConnectionStep(GATEWAY, UNKNOWN, "Cannot read the " + subject + ": " + lookup.error(), "");
        }
        List<Instance> instances = Instance.of(Lists.orEmpty(found.nodes()), "", "");
        long healthy =
                instances.stream().filter(instance -> instance.healthy(false)).count();
        if (healthy == 0 && found.meta().resultsFilteredByAcls()) {
            return new ConnectionStep(GATEWAY, UNKNOWN, "ACLs hide the " + subject + ".", InstanceSteps.READ_ALL);
        }
        if (instances.isEmpty()) {
            return new ConnectionStep(GATEWAY, BROKEN, "There are no " + subject + ".", fix);
        }
        String detail = "Healthy " + subject + ": " + healthy + " of " + instances.size() + ".";
        return healthy == 0
                ? new ConnectionStep(GATEWAY, BROKEN, detail, fix)
                : new ConnectionStep(GATEWAY, healthy < instances.size() ? WARNING : OK, detail, "");
    }
}
