package dev.praetor.agent.local;

import dev.praetor.check.CheckDefinition;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The effect of the configuration files on the agent's services and checks, at a start or a reload. Pure.
 *
 * <ul>
 *   <li>Definitions missing from the new configuration are removed.
 *   <li>Unchanged definitions keep their identity, and their checks keep running.
 *   <li>A changed check keeps its status and output until its next result.
 *   <li>API registrations remain, except checks of a removed service and entries whose ID is in the new configuration.
 * </ul>
 *
 * @param next the resulting state
 * @param changed the checks to start, replacing those with the same ID
 * @param stopped the IDs of the removed checks
 * @param stored the persisted entries to delete
 */
record Reconfiguration(LocalSnapshot next, List<LocalCheck> changed, List<String> stopped, List<StoreChange> stored) {

    /**
     * Computes the reconfiguration. If definitions share an ID, the last wins.
     *
     * @param checks each belongs to the node, to one of {@code services} or to a service registered through the API
     */
    static Reconfiguration of(
            String node, LocalSnapshot before, List<Registration> services, List<CheckDefinition> checks) {
        Map<String, LocalService> wantedServices = new LinkedHashMap<>();
        Map<String, LocalCheck> wantedChecks = new LinkedHashMap<>();
        for (Registration registration : services) {
            wantedServices.put(registration.service().id(), registration.service());
            registration.checks().forEach(check -> wantedChecks.put(check.id(), check));
        }
        for (CheckDefinition definition : checks) {
            LocalService owner =
                    wantedServices.getOrDefault(definition.serviceId(), before.service(definition.serviceId()));
            HealthCheck check =
                    Conversions.check(node, definition, owner == null ? null : owner.service(), Origin.CONFIG);
            wantedChecks.put(
                    check.checkId(), new LocalCheck(check, definition.type(), definition.token(), Origin.CONFIG, null));
        }
        return new Difference(before, wantedServices, wantedChecks).compute();
    }

    /** Compares the current state with the desired state. Used once. */
    private static final class Difference {

        private final LocalSnapshot before;
        private final Map<String, LocalService> services;
        private final Map<String, LocalCheck> checks;
        private final List<LocalCheck> changed = new ArrayList<>();
        private final List<String> stopped = new ArrayList<>();
        private final List<StoreChange> stored = new ArrayList<>();

        Difference(LocalSnapshot before, Map<String, LocalService> services, Map<String, LocalCheck> checks) {
            this.before = before;
            this.services = services;
            this.checks = checks;
        }

        Reconfiguration compute() {
            LocalSnapshot next = before;
            Set<String> removedServices = new TreeSet<>();
            for (LocalService service : before.services().values()) {
                if (service.origin() == Origin.CONFIG && !services.containsKey(service.id())) {
                    removedServices.add(service.id());
                    next = next.withoutService(service.id());
                }
            }
            for (LocalService service : services.values()) {
                LocalService existing = before.service(service.id());
                if (existing == null || !isSame(existing, service)) {
                    next = next.with(service.replacing(existing));
                    stored.add(new StoreChange.DropService(service.id()));
                }
            }
            for (LocalCheck check : before.checks().values()) {
                boolean dropped = check.origin() == Origin.CONFIG
                        || removedServices.contains(check.check().serviceId());
                if (dropped && !checks.containsKey(check.id())) {
                    next = next.withoutCheck(check.id());
                    stopped.add(check.id());
                    stored.add(new StoreChange.DropCheck(check.id()));
                }
            }
            for (LocalCheck check : checks.values()) {
                LocalCheck existing = before.check(check.id());
                if (existing != null && isSame(existing, check)) {
                    continue;
                }
                LocalCheck started = check.replacing(existing);
                next = next.with(started);
                changed.add(started);
                stored.add(new StoreChange.DropCheck(check.id()));
            }
            return new Reconfiguration(next, changed, stopped, stored);
        }

        private static boolean isSame(LocalService existing, LocalService desired) {
            return existing.origin() == desired.origin()
                    && existing.token().equals(desired.token())
                    && existing.definition().equals(desired.definition());
        }

        private static boolean isSame(LocalCheck existing, LocalCheck desired) {
            return existing.origin() == desired.origin()
                    && existing.token().equals(desired.token())
                    && existing.type().equals(desired.type())
                    && definedFields(existing.check()).equals(definedFields(desired.check()));
        }

        private static HealthCheck definedFields(HealthCheck check) {
            return HealthCheckBuilder.from(check)
                    .status("")
                    .output("")
                    .exposedPort(0)
                    .serviceName("")
                    .serviceTags(null)
                    .build();
        }
    }
}
