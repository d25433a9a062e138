package dev.praetor.agent.sync;

import dev.praetor.agent.local.AssignedPorts;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The catalog's entries for this node, as far as the agent knows: read from the catalog, then updated with each write.
 * Owned by {@link AntiEntropy}, whose lock guards it.
 */
final class RemoteView {

    private boolean nodeInSync;
    private final Map<String, NodeService> services = new TreeMap<>();
    private final Map<String, HealthCheck> checks = new TreeMap<>();
    private final Map<String, Set<String>> checkIdsByService = new HashMap<>();

    /**
     * @param nodeInSync whether the catalog's node entry matches the agent's
     */
    RemoteView(boolean nodeInSync, @Nullable List<NodeService> services, @Nullable List<HealthCheck> checks) {
        this.nodeInSync = nodeInSync;
        if (services != null) {
            services.forEach(this::put);
        }
        if (checks != null) {
            checks.forEach(this::put);
        }
    }

    boolean isNodeInSync() {
        return nodeInSync;
    }

    Collection<String> serviceIds() {
        return services.keySet();
    }

    Collection<String> checkIds() {
        return checks.keySet();
    }

    @Nullable
    NodeService service(String id) {
        return services.get(id);
    }

    @Nullable
    HealthCheck check(String id) {
        return checks.get(id);
    }

    AssignedPorts ports() {
        return new AssignedPorts(
                services.values().stream().collect(Collectors.toMap(NodeService::id, NodeService::port)),
                checks.values().stream().collect(Collectors.toMap(HealthCheck::checkId, HealthCheck::exposedPort)));
    }

    /** A copy that changes independently. */
    RemoteView copy() {
        return new RemoteView(nodeInSync, List.copyOf(services.values()), List.copyOf(checks.values()));
    }

    /** Applies a write that was made to the catalog. */
    void apply(SyncStep step) {
        switch (step) {
            case SyncStep.PushNode() -> nodeInSync = true;
            case SyncStep.PushService(LocalService service, List<LocalCheck> includedChecks) -> {
                put(service.service());
                includedChecks.forEach(check -> put(check.check()));
            }
            case SyncStep.PushCheck(LocalCheck check) -> put(check.check());
            case SyncStep.DropService(String id) -> removeService(id);
            case SyncStep.DropCheck(String id) -> removeCheck(id);
        }
    }

    private void put(NodeService service) {
        services.put(service.id(), service);
    }

    private void put(HealthCheck check) {
        removeCheck(check.checkId());
        checks.put(check.checkId(), check);
        checkIdsByService
                .computeIfAbsent(check.serviceId(), service -> new HashSet<>())
                .add(check.checkId());
    }

    /** Removes a service with its checks, as the catalog does. */
    private void removeService(String id) {
        services.remove(id);
        Set<String> serviceChecks = checkIdsByService.remove(id);
        if (serviceChecks != null) {
            checks.keySet().removeAll(serviceChecks);
        }
    }

    private void removeCheck(String id) {
        HealthCheck removed = checks.remove(id);
        if (removed != null) {
            checkIdsByService.computeIfPresent(removed.serviceId(), (service, ids) -> without(ids, id));
        }
    }

    private static @Nullable Set<String> without(Set<String> ids, String id) {
        ids.remove(id);
        return ids.isEmpty() ? null : ids;
    }

    /** Returns whether the catalog's node entry matches this node, ignoring locality as the catalog does. */
    static boolean sameNode(@Nullable Node remote, NodeIdentity local) {
        return remote != null
                && remote.id().equals(local.id())
                && remote.node().equals(local.name())
                && remote.address().equals(local.address())
                && CatalogComparison.sameMaps(remote.taggedAddresses(), local.taggedAddresses())
                && CatalogComparison.sameMaps(remote.meta(), local.meta());
    }
}
