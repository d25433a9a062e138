package dev.praetor.mesh.explain;

import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.DiscoveryTarget;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.ProxyStatus;
import dev.praetor.model.intention.Intention;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Everything that an explanation depends on, as far as the caller's token can read it.
 *
 * @param chain has no value and no error if the source does not use a discovery chain
 * @param roots has no value and no error if the source is not in the mesh
 * @param instances the mesh instances of each target, by target ID
 * @param authorizations by target service
 * @param proxies the proxies that use the responding agent
 * @param unregistered the IDs of the targets that have no instance at all, not even outside the mesh
 */
record Facts(
        Source source,
        String destination,
        String datacenter,
        Lookup<CompiledDiscoveryChain> chain,
        List<Branch> branches,
        Map<String, Lookup<IndexedCheckServiceNodes>> instances,
        Hops hops,
        Lookup<IndexedCARoots> roots,
        Map<String, Lookup<Authorization>> authorizations,
        List<ProxyStatus> proxies,
        Set<String> unregistered) {

    /**
     * Whether the source may connect to a service.
     *
     * @param intentions the intentions that match the service, in order of precedence
     */
    record Authorization(boolean allowed, List<Intention> intentions) {}

    Lookup<IndexedCheckServiceNodes> instancesOf(DiscoveryTarget target) {
        return instances.getOrDefault(target.id(), Lookup.missing("the discovery chain has too many targets"));
    }
}
