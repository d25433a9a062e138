package dev.praetor.mesh.dryrun;

import dev.praetor.base.memory.Budget;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.envoy.resource.Evaluator;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.CompiledDiscoveryChainCodec;
import dev.praetor.model.config.batch.ProxyChange;
import dev.praetor.model.config.batch.ResourceChange;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.catalog.ServiceInstance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Computes the resources of proxies in two states and compares them. Used by one thread. */
final class ProxyComparison {

    private static final long ELEMENT_BYTES = 64;

    private final Evaluator before;
    private final Evaluator after;
    private final Budget budget;
    private final boolean onlyTrafficRules;

    /** Proxies share resources, and a comparison decodes both versions. */
    private final Map<Versions, ResourceChange> diffs = new HashMap<>();

    private record Versions(
            @Nullable Resource before, @Nullable Resource after) {}

    /** @param onlyTrafficRules whether the states differ only in routers, splitters, resolvers and intentions */
    ProxyComparison(SnapshotInputs before, SnapshotInputs after, boolean onlyTrafficRules, Budget budget) {
        this.onlyTrafficRules = onlyTrafficRules;
        this.budget = budget;
        this.before = new Evaluator(key -> charged(before.get(key)), budget);
        this.after = this.before.with(key -> charged(after.get(key)));
    }

    /** Chains and lists are built for each key. Other inputs mostly refer to the state. */
    private Object charged(Object input) {
        if (input instanceof CompiledDiscoveryChain chain) {
            budget.charge(MsgpackWriter.sizeOf(chain, CompiledDiscoveryChainCodec.INSTANCE));
        } else if (input instanceof List<?> list) {
            budget.charge(ELEMENT_BYTES * list.size());
        }
        return input;
    }

    /** A proxy's resources in one state, and the reasons for those that are missing. */
    private record Version(Evaluator values, Manifest manifest, Set<String> problems) {

        static Version of(Evaluator values, ProxyKey proxy) {
            Manifest manifest;
            try {
                manifest = values.get(proxy);
            } catch (UnavailableException e) {
                manifest = new Manifest(
                        Map.of(), Set.of(ResourceType.values()), List.of(new Manifest.Problem(e.getMessage(), false)));
            }
            Set<String> problems = new LinkedHashSet<>();
            manifest.problems().forEach(problem -> problems.add(problem.message()));
            return new Version(values, manifest, problems);
        }

        @Nullable
        Resource resource(ResourceType type, String name) {
            ResourceKey key = manifest.resources(type).get(name);
            try {
                return key == null ? null : values.get(key);
            } catch (UnavailableException e) {
                problems.add(e.getMessage());
                return null;
            }
        }

        /** A proxy keeps the last version of a resource that has failed. */
        boolean removes(ResourceType type, String name) {
            return !manifest.resources(type).containsKey(name)
                    && !manifest.incomplete().contains(type);
        }
    }

    /** Returns the service of a sidecar, or the name of a gateway. */
    static String service(ServiceInstance proxy) {
        return proxy.service().kind().equals(Proxy.SIDECAR)
                ? proxy.service().proxy().destinationServiceName()
                : proxy.service().service();
    }

    /**
     * Returns the changes to a proxy, or null if there are none.
     *
     * @throws dev.praetor.base.memory.MemoryLimitException if the budget is used up
     */
    @Nullable
    ProxyChange compare(ServiceInstance proxy) {
        ProxyKey key = new ProxyKey(proxy.node(), proxy.service().id());
        Version from = Version.of(before, key);
        // A sidecar's manifest lists the clusters of its chains, so it has read every chain that its resources can
        // read.
        if (onlyTrafficRules
                && proxy.service().kind().equals(Proxy.SIDECAR)
                && after.hasEqualInputs(key)
                && after.hasEqualInputs(new Input.Intentions(service(proxy)))) {
            return null;
        }
        Version to = Version.of(after, key);
        List<ResourceChange> changes = new ArrayList<>();
        for (ResourceType type : ResourceType.values()) {
            Set<String> names = new TreeSet<>(from.manifest().resources(type).keySet());
            names.addAll(to.manifest().resources(type).keySet());
            for (String name : names) {
                Resource current = from.resource(type, name);
                Resource next = to.resource(type, name);
                if (!Objects.equals(current, next) && (next != null || to.removes(type, name))) {
                    changes.add(diffs.computeIfAbsent(
                            new Versions(current, next), _ -> ResourceDiff.of(type, name, current, next)));
                }
            }
        }
        List<String> problems = to.problems().stream()
                .filter(problem -> !from.problems().contains(problem))
                .toList();
        budget.charge(problems.stream().mapToLong(String::length).sum());
        return changes.isEmpty() && problems.isEmpty()
                ? null
                : new ProxyChange(proxy.node(), proxy.service().id(), service(proxy), changes, problems);
    }
}
