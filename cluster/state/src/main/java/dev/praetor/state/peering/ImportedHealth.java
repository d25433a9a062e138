package dev.praetor.state.peering;

import static dev.praetor.state.catalog.ImportedCatalog.checks;
import static dev.praetor.state.catalog.ImportedCatalog.node;
import static dev.praetor.state.catalog.ImportedCatalog.service;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Endpoints;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.StandIn;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.state.catalog.ImportedCatalog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Separates the health of an imported service from its definition. A full store rejects a version that has grown, and
 * with it the failures and removals in that version. Those alone need at most one small check per stored instance, so
 * the store always accepts them. Pure.
 */
public final class ImportedHealth {

    private ImportedHealth() {}

    /**
     * Returns the stored instances that a received version still has, with their health in that version. An instance
     * that has moved is critical, because its checks no longer cover the stored address.
     */
    public static ImportedService apply(ImportedService received, ImportedService stored) {
        List<CheckServiceNode> instances = new ArrayList<>();
        for (CheckServiceNode old : stored.all()) {
            CheckServiceNode current = find(received, old);
            if (current != null) {
                instances.add(withStatus(old, hasMoved(old, current) ? HealthCheck.CRITICAL : worstStatus(current)));
            }
        }
        return new ImportedService("", stored.name(), List.copyOf(instances), 0);
    }

    /** Returns whether a stored service has only lost instances, or changed in the ways of {@link #apply}. */
    public static boolean isOnlyChange(ImportedService before, ImportedService after) {
        return after.all().stream().allMatch(instance -> {
            CheckServiceNode old = find(before, instance);
            return old != null
                    && node(old).equals(node(instance))
                    && service(old).equals(service(instance))
                    && (labels(old).equals(labels(instance))
                            || labels(instance)
                                    .equals(List.of(StandIn.idOf(service(old).id()), "")));
        });
    }

    /** Returns the ID and name of each check. An import copies their other strings from the instance. */
    private static List<String> labels(CheckServiceNode instance) {
        return checks(instance).stream()
                .flatMap(check -> List.of(check.checkId(), check.name()).stream())
                .toList();
    }

    private static @Nullable CheckServiceNode find(ImportedService service, CheckServiceNode instance) {
        int position = Collections.binarySearch(service.all(), instance, ImportedCatalog.BY_NODE_AND_ID);
        return position < 0 ? null : service.all().get(position);
    }

    private static boolean hasMoved(CheckServiceNode old, CheckServiceNode current) {
        return !Endpoints.same(service(old), service(current))
                || (service(old).address().isEmpty()
                        && !node(old).address().equals(node(current).address()));
    }

    private static String worstStatus(CheckServiceNode instance) {
        if (checks(instance).stream().anyMatch(HealthCheck::isCritical)) {
            return HealthCheck.CRITICAL;
        }
        return checks(instance).stream().allMatch(HealthCheck::isPassing) ? HealthCheck.PASSING : HealthCheck.WARNING;
    }

    private static CheckServiceNode withStatus(CheckServiceNode instance, String status) {
        if (worstStatus(instance).equals(status)) {
            return instance;
        }
        List<HealthCheck> checks = checks(instance).isEmpty() ? List.of(standIn(instance)) : checks(instance);
        return new CheckServiceNode(
                instance.node(),
                instance.service(),
                checks.stream()
                        .map(check ->
                                HealthCheckBuilder.from(check).status(status).build())
                        .toList());
    }

    private static HealthCheck standIn(CheckServiceNode instance) {
        NodeService service = service(instance);
        return new HealthCheckBuilder()
                .node(node(instance).node())
                .checkId(StandIn.idOf(service.id()))
                .serviceId(service.id())
                .serviceName(service.service())
                .build();
    }
}
