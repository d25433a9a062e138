package dev.praetor.agent.local;

import dev.praetor.check.CheckDefinition;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The effect of the configuration files on the agent's services and checks, at a start or a reload. Pure.
 *
 * <ul>
 *   <li>Definitions missing from the new configuration are removed.
 *   <li>Unchanged definitions keep their identity, and their checks keep running.
 *   <li>A changed check keeps its status and output until its next result.
 *   <li>API registrations remain, except checks of a removed service and entries whose ID is in the new configuration.
 * </ul>
 */
final class Reconfiguration {

    private Reconfiguration() {}

    /**
     * Returns the resulting state. If definitions share an ID, the last wins, but see {@link SharedCheckIds}.
     *
     * @param checks each belongs to the node, to one of {@code services} or to a service registered through the API
     */
    static LocalSnapshot apply(
            String node, LocalSnapshot before, List<Registration> services, List<CheckDefinition> checks) {
        Map<String, LocalService> wantedServices = new LinkedHashMap<>();
        Map<String, LocalCheck> wantedChecks = new LinkedHashMap<>();
        for (Registration registration : services) {
            wantedServices.put(registration.service().id(), registration.service());
            registration.checks().forEach(check -> want(wantedChecks, check));
        }
        for (CheckDefinition definition : checks) {
            LocalService owner =
                    wantedServices.getOrDefault(definition.serviceId(), before.service(definition.serviceId()));
            HealthCheck check =
                    Conversions.check(node, definition, owner == null ? null : owner.service(), Origin.CONFIG);
            want(wantedChecks, new LocalCheck(check, definition.type(), definition.token(), Origin.CONFIG, null));
        }
        LocalSnapshot next = before;
        for (LocalService service : before.services().values()) {
            if (service.origin() == Origin.CONFIG && !wantedServices.containsKey(service.id())) {
                next = next.withoutServiceAndChecks(service.id());
            }
        }
        for (LocalService service : wantedServices.values()) {
            LocalService existing = before.service(service.id());
            if (existing == null || !isSame(existing, service)) {
                next = next.with(service.replacing(existing));
            }
        }
        for (LocalCheck check : wantedChecks.values()) {
            LocalCheck existing = next.check(check.id());
            if (existing == null || !isSame(existing, check)) {
                next = SharedCheckIds.add(next, check, next);
            }
        }
        for (LocalCheck check : next.checks().values()) {
            if (check.origin() == Origin.CONFIG && !wantedChecks.containsKey(check.id())) {
                next = next.withoutCheck(check.id());
            }
        }
        return next;
    }

    private static void want(Map<String, LocalCheck> wanted, LocalCheck check) {
        LocalCheck holder = wanted.put(check.id(), check);
        if (holder != null && SharedCheckIds.isDisplaced(holder, check)) {
            want(wanted, SharedCheckIds.renamed(holder));
        }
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
