package dev.praetor.server.endpoint.maintenance;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.ServerService;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.util.List;

/**
 * Refuses a drain that would leave a service with too few passing instances. Pure.
 *
 * <p>An instance that is critical or already drained can always be drained, because it gets no traffic. Otherwise a broken
 * release could not be rolled back, and a request could not be repeated. A suspect instance may return at any moment, so it
 * is protected, but does not count as passing.
 */
final class MinPassing {

    private MinPassing() {}

    static void require(MaintenanceChange change, StateReader state, Permissions caller) {
        if (change.minPassing() == 0) {
            return;
        }
        List<String> affected = CatalogReads.services(state, change.node()).stream()
                .filter(instance -> drains(change, instance) && !ServerService.is(instance.service()))
                .filter(instance -> !CatalogReads.health(state, instance, false).equals(HealthCheck.CRITICAL))
                .map(instance -> instance.service().service())
                .distinct()
                .toList();
        for (String service : affected) {
            long remaining = CatalogReads.instances(state, service).stream()
                    .filter(instance -> !drains(change, instance))
                    .filter(instance -> CatalogReads.health(state, instance).equals(HealthCheck.PASSING))
                    .limit(change.minPassing())
                    .count();
            if (remaining < change.minPassing()) {
                String reason = caller.allows(Resource.SERVICE, Access.READ, service)
                        ? MaintenanceMessages.tooFewPassing(service, remaining, change.minPassing())
                        : MaintenanceMessages.tooFewPassingOfHidden(change.minPassing());
                throw new RpcException(ErrorCode.CONFLICT, JoinErrors.CONFLICT + reason);
            }
        }
    }

    private static boolean drains(MaintenanceChange change, ServiceInstance instance) {
        return Names.same(instance.node(), change.node())
                && (change.serviceId().isEmpty()
                        || Names.same(instance.service().id(), change.serviceId()));
    }
}
