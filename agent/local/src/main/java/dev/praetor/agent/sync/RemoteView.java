package dev.praetor.agent.sync;

import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.base.Lists;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.HiddenEntry;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServerService;
import dev.praetor.model.catalog.StandIn;
import dev.praetor.state.table.Names;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The catalog's entries for this node, as far as the agent knows: read from the catalog, then updated with each write.
 *
 * <p>The view knows some entries only by their ID, because the agent token cannot read them or a write had no response.
 * They differ from every local entry, so they are written again or removed. Such a check has an empty status.
 *
 * <p>Thread-safe, because the writes of a stage complete concurrently.
 */
final class RemoteView {

    private boolean nodeInSync;
    private boolean ownNode;
    private final boolean filtered;

    /** The services that the catalog has or may have, with an unknown definition. */
    private final Set<String> uncertain = new HashSet<>();

    /** The last known definitions. */
    private final Map<String, NodeService> services = new TreeMap<>();

    private final Map<String, HealthCheck> checks = new TreeMap<>();
    private final Map<String, Set<String>> checkIdsByService = new HashMap<>();

    /** By service ID, the accepted health reports that no other write has followed. */
    private final Map<String, Report> reports = new HashMap<>();

    /** The new services whose writes had no response, with their checks. They count only if the next read hides them. */
    private final Map<String, Set<String>> unanswered = new HashMap<>();

    private record Report(List<Object> summary, boolean needsStandIn) {}

    RemoteView(boolean nodeInSync, @Nullable List<NodeService> services, @Nullable List<HealthCheck> checks) {
        this(nodeInSync, nodeInSync, false, services, checks, List.of());
    }

    /**
     * @param nodeInSync whether the catalog's node entry matches the agent's
     * @param ownNode whether the catalog has the node, and not under another agent's ID
     * @param filtered whether ACLs removed entries from the read, and the server did not name them
     * @param hidden the entries that the server only named
     */
    RemoteView(
            boolean nodeInSync,
            boolean ownNode,
            boolean filtered,
            @Nullable List<NodeService> services,
            @Nullable List<HealthCheck> checks,
            List<HiddenEntry> hidden) {
        this.nodeInSync = nodeInSync;
        this.ownNode = ownNode;
        this.filtered = filtered;
        for (HiddenEntry entry : hidden) {
            if (entry.checkId().isEmpty()) {
                uncertain.add(entry.serviceId());
            } else {
                putUncertain(entry.checkId(), entry.serviceId());
            }
        }
        Lists.orEmpty(services).forEach(this::put);
        Lists.orEmpty(checks).forEach(this::put);
    }

    synchronized boolean isNodeInSync() {
        return nodeInSync;
    }

    synchronized Collection<String> serviceIds() {
        return Stream.concat(services.keySet().stream(), uncertain.stream())
                .distinct()
                .toList();
    }

    /** Returns whether the catalog may have services that the read did not show. An unreadable node looks missing. */
    synchronized boolean isPartial() {
        return filtered || !ownNode;
    }

    synchronized boolean isFiltered() {
        return filtered;
    }

    /**
     * Takes over the previous view's entries that this read may have hidden, so that a pending removal is not lost.
     *
     * @param keep selects the services and checks to take over
     */
    void assumeHidden(RemoteView previous, Predicate<Entry> keep) {
        if (!isPartial()) {
            return;
        }
        previous.possibleEntries().forEach((serviceId, checkIds) -> {
            if (serviceId.isEmpty() || keep.test(Entry.ofService(serviceId))) {
                assumeHidden(
                        serviceId,
                        checkIds.stream()
                                .filter(id -> keep.test(Entry.ofCheck(id)))
                                .toList());
            }
        });
    }

    /** Returns the check IDs by service ID, which is empty for the node. */
    private synchronized Map<String, Set<String>> possibleEntries() {
        Map<String, Set<String>> entries = new HashMap<>();
        Stream.concat(serviceIds().stream().filter(this::hasOwnService), Stream.of(""))
                .forEach(id -> entries.put(id, new HashSet<>(checkIdsOf(id))));
        unanswered.forEach((id, checkIds) ->
                entries.computeIfAbsent(id, _ -> new HashSet<>()).addAll(checkIds));
        return entries;
    }

    private synchronized void assumeHidden(String serviceId, List<String> checkIds) {
        if (!serviceId.isEmpty() && !services.containsKey(serviceId)) {
            uncertain.add(serviceId);
        }
        checkIds.forEach(id -> assumeHiddenCheck(id, serviceId));
    }

    /** Assumes what an earlier process may have written: the entries that this one started with, and their markers. */
    synchronized void assumeLeftovers(LocalSnapshot initial) {
        initial.services().keySet().forEach(id -> assumeHidden(id, List.of(StandIn.idOf(id))));
        for (LocalCheck check : initial.checks().values()) {
            assumeHiddenCheck(check.id(), check.check().serviceId());
            if (!check.isMaintenance() && !check.check().isSuspicion()) {
                assumeHiddenCheck(
                        HealthCheck.SUSPICION + check.id(), check.check().serviceId());
            }
        }
    }

    private void assumeHiddenCheck(String checkId, String serviceId) {
        boolean readable = serviceId.isEmpty() ? ownNode : services.containsKey(serviceId);
        if (!readable && !checks.containsKey(checkId)) {
            putUncertain(checkId, serviceId);
        }
    }

    /** Returns whether the catalog has this service, and the agent may remove it. */
    synchronized boolean hasOwnService(String id) {
        NodeService service = services.get(id);
        return service == null ? uncertain.contains(id) : !ServerService.is(service);
    }

    /** Returns a service's definition, unless the catalog may have another. */
    synchronized @Nullable NodeService certainService(String id) {
        return uncertain.contains(id) ? null : services.get(id);
    }

    synchronized Collection<String> checkIdsOf(String serviceId) {
        return List.copyOf(checkIdsByService.getOrDefault(serviceId, Set.of()));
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

    synchronized boolean hasOwnNode() {
        return ownNode;
    }

    /** Returns whether writing a check would replace another one. The catalog ignores the case of IDs. */
    synchronized boolean wouldReplaceAnother(HealthCheck check) {
        return checks.values().stream()
                .anyMatch(other -> Names.same(check.checkId(), other.checkId())
                        && !(other.checkId().equals(check.checkId())
                                && other.serviceId().equals(check.serviceId())));
    }

    /** Returns whether the catalog needs a stand-in for a report, or null unless it shows that report. */
    synchronized @Nullable Boolean needsStandIn(SyncStep.ReportHealth report) {
        Report last = reports.get(report.serviceId());
        return last == null || !last.summary().equals(report.summary()) ? null : last.needsStandIn();
    }

    synchronized void reported(SyncStep.ReportHealth report, boolean needsStandIn) {
        String serviceId = report.serviceId();
        forgetResults(report);
        for (LocalCheck each : report.checks()) {
            // A report stores all there is to a drain or a suspicion.
            if ((each.isMaintenance() || each.check().isSuspicion())
                    && each.check().serviceId().equals(serviceId)
                    && !wouldReplaceAnother(each.check())) {
                put(each);
            }
        }
        if (needsStandIn) {
            putUncertain(StandIn.idOf(serviceId), serviceId);
        }
        reports.put(serviceId, new Report(report.summary(), needsStandIn));
    }

    /** The servers decide which of a report's results they store. */
    private void forgetResults(SyncStep.ReportHealth report) {
        for (LocalCheck each : report.checks()) {
            HealthCheck known = checks.get(each.id());
            if (each.check().serviceId().equals(report.serviceId())
                    && (known == null
                            ? !wouldReplaceAnother(each.check())
                            : known.serviceId().equals(report.serviceId())
                                    && !known.status().equals(each.check().status()))) {
                putUncertain(each.id(), report.serviceId());
            }
        }
    }

    /** Records a write that may or may not have been applied. */
    synchronized void doubt(SyncStep step) {
        switch (step) {
            case SyncStep.PushNode() -> {}
            case SyncStep.PushService(LocalService service, List<LocalCheck> includedChecks) -> {
                if (isPartial() || services.containsKey(service.id())) {
                    doubtService(service.id());
                    includedChecks.forEach(check -> putUncertain(check.id(), service.id()));
                } else {
                    Set<String> checkIds = unanswered.computeIfAbsent(service.id(), _ -> new HashSet<>());
                    includedChecks.forEach(check -> checkIds.add(check.id()));
                }
            }
            case SyncStep.PushCheck(LocalCheck check) ->
                putUncertain(check.id(), check.check().serviceId());
            case SyncStep.DropService(String id) -> {
                doubtService(id);
                checkIdsOf(id).forEach(checkId -> putUncertain(checkId, id));
            }
            case SyncStep.DropCheck(String id) -> {
                HealthCheck known = checks.get(id);
                if (known != null) {
                    putUncertain(id, known.serviceId());
                }
            }
            case SyncStep.ReportHealth report -> {
                forgetResults(report);
                putUncertain(StandIn.idOf(report.serviceId()), report.serviceId());
            }
        }
    }

    private void doubtService(String id) {
        uncertain.add(id);
        reports.remove(id);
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
            case SyncStep.PushCheck(LocalCheck check) -> put(check);
            case SyncStep.DropService(String id) -> removeService(id);
            case SyncStep.DropCheck(String id) -> removeCheck(id);
            case SyncStep.ReportHealth _ -> {
                // See reported.
            }
        }
    }

    private void put(LocalCheck check) {
        // The catalog copies the name and tags of the stored service, which may be older than the local one.
        NodeService owner = services.get(check.check().serviceId());
        put((owner == null ? check : check.describing(owner)).check());
        if (owner == null && !check.check().serviceId().isEmpty()) {
            uncertain.add(check.check().serviceId());
        }
    }

    private void putUncertain(String checkId, String serviceId) {
        put(new HealthCheckBuilder().checkId(checkId).serviceId(serviceId).build());
    }

    private void put(NodeService service) {
        services.put(service.id(), service);
        uncertain.remove(service.id());
        reports.remove(service.id());
    }

    private void put(HealthCheck check) {
        removeCheck(check.checkId());
        checks.put(check.checkId(), check);
        reports.remove(check.serviceId());
        checkIdsByService
                .computeIfAbsent(check.serviceId(), service -> new HashSet<>())
                .add(check.checkId());
    }

    /** Removes a service with its checks, as the catalog does. */
    private void removeService(String id) {
        services.remove(id);
        uncertain.remove(id);
        reports.remove(id);
        Set<String> serviceChecks = checkIdsByService.remove(id);
        if (serviceChecks != null) {
            checks.keySet().removeAll(serviceChecks);
        }
    }

    private void removeCheck(String id) {
        HealthCheck removed = checks.remove(id);
        if (removed != null) {
            reports.remove(removed.serviceId());
            checkIdsByService.computeIfPresent(removed.serviceId(), (service, ids) -> without(ids, id));
        }
    }

    private static @Nullable Set<String> without(Set<String> ids, String id) {
        ids.remove(id);
        return ids.isEmpty() ? null : ids;
    }
}
