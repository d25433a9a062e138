package dev.praetor.agent.sync;

import dev.praetor.agent.local.AssignedPorts;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.state.table.Names;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The catalog's entries for this node, as far as the agent knows: read from the catalog, then updated with each write.
 * The agent token may not be allowed to read them all, so a service that the view lacks can still be in the catalog.
 * Thread-safe, because the writes of a stage complete concurrently.
 */
final class RemoteView {

    private boolean nodeInSync;
    private boolean ownNode;
    private final boolean filtered;

    /** The services that the last read could not show, but that an earlier read or a write has found. */
    private final Set<String> hidden = new HashSet<>();

    private final Map<String, NodeService> services = new TreeMap<>();
    private final Map<String, HealthCheck> checks = new TreeMap<>();
    private final Map<String, Set<String>> checkIdsByService = new HashMap<>();

    RemoteView(boolean nodeInSync, @Nullable List<NodeService> services, @Nullable List<HealthCheck> checks) {
        this(nodeInSync, nodeInSync, false, services, checks);
    }

    /**
     * @param nodeInSync whether the catalog's node entry matches the agent's
     * @param ownNode whether the catalog has the node, and not under another agent's ID
     * @param filtered whether ACLs removed services from the read
     */
    RemoteView(
            boolean nodeInSync,
            boolean ownNode,
            boolean filtered,
            @Nullable List<NodeService> services,
            @Nullable List<HealthCheck> checks) {
        this.nodeInSync = nodeInSync;
        this.ownNode = ownNode;
        this.filtered = filtered;
        if (services != null) {
            services.forEach(this::put);
        }
        if (checks != null) {
            checks.forEach(this::put);
        }
    }

    synchronized boolean isNodeInSync() {
        return nodeInSync;
    }

    synchronized Collection<String> serviceIds() {
        return Stream.concat(services.keySet().stream(), hidden.stream()).toList();
    }

    /** Returns whether the catalog may have services that the read did not show. An unreadable node looks missing. */
    synchronized boolean isPartial() {
        return filtered || !ownNode;
    }

    /** Takes over the previously known services that this read may have hidden. */
    synchronized void assumeHidden(Collection<String> ids) {
        if (isPartial()) {
            ids.stream().filter(id -> !services.containsKey(id)).forEach(hidden::add);
        }
    }

    /** Returns whether the catalog has this service, and the agent may remove it. */
    synchronized boolean hasOwnService(String id) {
        NodeService service = services.get(id);
        return service == null ? hidden.contains(id) : !SyncPlan.belongsToServers(service);
    }

    synchronized Collection<String> checkIds() {
        return List.copyOf(checks.keySet());
    }

    synchronized @Nullable NodeService service(String id) {
        return services.get(id);
    }

    synchronized @Nullable HealthCheck check(String id) {
        return checks.get(id);
    }

    synchronized AssignedPorts ports() {
        return new AssignedPorts(
                services.values().stream().collect(Collectors.toMap(NodeService::id, NodeService::port)),
                checks.values().stream().collect(Collectors.toMap(HealthCheck::checkId, HealthCheck::exposedPort)));
    }

    synchronized boolean hasOwnNode() {
        return ownNode;
    }

    /** Returns whether writing a check with this ID would replace one. The catalog ignores the case of IDs. */
    synchronized boolean hasCheckLike(String id) {
        return checks.keySet().stream().anyMatch(other -> Names.same(id, other));
    }

    /** Applies a write that was made to the catalog. */
    synchronized void apply(SyncStep step) {
        switch (step) {
            case SyncStep.PushNode() -> {
                nodeInSync = true;
                ownNode = true;
            }
            case SyncStep.PushService(LocalService service, List<LocalCheck> includedChecks) -> {
                put(service.service());
                includedChecks.forEach(check -> put(check.check()));
            }
            case SyncStep.PushCheck(LocalCheck check) -> {
                // The catalog copies the name and tags of the stored service, which may be older than the local one.
                NodeService owner = services.get(check.check().serviceId());
                put((owner == null ? check : check.describing(owner)).check());
                if (owner == null && !check.check().serviceId().isEmpty()) {
                    hidden.add(check.check().serviceId());
                }
            }
            case SyncStep.DropService(String id) -> removeService(id);
            case SyncStep.DropCheck(String id) -> removeCheck(id);
        }
    }

    private void put(NodeService service) {
        services.put(service.id(), service);
        hidden.remove(service.id());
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
        hidden.remove(id);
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
}
