package dev.praetor.mesh.ads;

import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.proxy.LoadedIntentions;
import dev.praetor.envoy.proxy.ProxyIdentity;
import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Everything that a proxy should have.
 *
 * @param service the service whose private key the resources may contain
 * @param policy see {@link ProxyIdentity#policy}
 * @param sets has every type
 */
record ProxyConfig(
        String service,
        String policy,
        LoadedIntentions intentions,
        Map<ResourceType, ResourceSet> sets,
        List<Manifest.Problem> problems) {

    private static final int MAX_PROBLEMS = 20;

    /**
     * The key of a proxy's configuration.
     *
     * @param lastIdentity applies while the proxy is not registered, because its Envoy keeps serving
     */
    record Of(ProxyKey proxy, ProxyIdentity lastIdentity) implements Derived<ProxyConfig> {

        @Override
        public ProxyConfig compute(Reader reader) {
            ProxyIdentity identity = lastIdentity;
            Set<Manifest.Problem> problems = new LinkedHashSet<>();
            boolean listed = true;
            try {
                Proxy registered = reader.get(new Input.Registration(proxy.node(), proxy.proxyId()));
                identity = new ProxyIdentity(registered.kind(), registered.service());
                problems.addAll(reader.get(proxy).problems());
            } catch (UnavailableException e) {
                // The proxy keeps its resources, but the policy still decides whether they are outdated.
                problems.add(new Manifest.Problem(e.getMessage(), e.waiting()));
                listed = false;
            }
            Map<ResourceType, ResourceSet> sets = new EnumMap<>(ResourceType.class);
            for (ResourceType type : ResourceType.values()) {
                ResourceSet set = listed ? reader.get(new ResourceSet.Of(proxy, type)) : ResourceSet.UNKNOWN;
                sets.put(type, set);
                problems.addAll(set.unavailable().values());
            }
            return new ProxyConfig(
                    identity.service(),
                    identity.policy(reader),
                    reader.get(new LoadedIntentions.Of(identity)),
                    sets,
                    problems.isEmpty()
                            ? List.of()
                            : problems.stream().limit(MAX_PROBLEMS).toList());
        }
    }

    ResourceSet set(ResourceType type) {
        return Objects.requireNonNull(sets.get(type));
    }

    /** Returns whether the two differ in endpoints at most. */
    boolean equalsApartFromEndpoints(ProxyConfig other) {
        for (ResourceType type : ResourceType.values()) {
            if (type != ResourceType.ENDPOINTS && !Objects.equals(set(type), other.set(type))) {
                return false;
            }
        }
        return hasSameIntentions(other);
    }

    boolean hasSameIntentions(ProxyConfig other) {
        return policy.equals(other.policy) && Objects.equals(intentions, other.intentions);
    }
}
