package dev.praetor.mesh.ads;

import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A proxy's resources of one type.
 *
 * @param available in order of their names
 * @param unavailable the resources that should exist but could not be built
 * @param incomplete whether the names of some resources are unknown
 * @param loading whether some resources are waiting for an input
 */
record ResourceSet(
        Map<String, Resource> available,
        Map<String, Manifest.Problem> unavailable,
        boolean incomplete,
        boolean loading) {

    /** Neither adds nor removes anything. */
    static final ResourceSet UNKNOWN = new ResourceSet(Map.of(), Map.of(), true, true);

    /** The key of a resource set. */
    record Of(ProxyKey proxy, ResourceType type) implements Derived<ResourceSet> {

        @Override
        public ResourceSet compute(Reader reader) {
            Manifest manifest = reader.get(proxy);
            Map<String, Resource> available = new LinkedHashMap<>();
            Map<String, Manifest.Problem> unavailable = new LinkedHashMap<>();
            manifest.resources(type).forEach((name, key) -> {
                try {
                    available.put(name, reader.get(key));
                } catch (UnavailableException e) {
                    // Many resources wait for the same input, so that message does not name the resource.
                    String message = e.waiting() ? e.getMessage() : key.describe() + ": " + e.getMessage();
                    unavailable.put(name, new Manifest.Problem(message, e.waiting()));
                }
            });
            boolean incomplete = manifest.incomplete().contains(type);
            if (unavailable.isEmpty() && !incomplete) {
                return new ResourceSet(available, Map.of(), false, false);
            }
            boolean loading = unavailable.values().stream().anyMatch(Manifest.Problem::waiting)
                    || (incomplete && manifest.problems().stream().anyMatch(Manifest.Problem::waiting));
            return new ResourceSet(available, unavailable, incomplete, loading);
        }
    }

    boolean contains(String name) {
        return available.containsKey(name) || unavailable.containsKey(name);
    }
}
