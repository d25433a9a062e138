package dev.praetor.state.replay;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.state.catalog.CatalogEquality;
import dev.praetor.state.lifecycle.ServiceStore;

/**
 * Consul skips a catalog write if the row is unchanged, but overlooks some fields when it compares them. A write that
 * changes only those fields is lost.
 *
 * @param release see {@link dev.praetor.model.migration.ReplayPosition#release}
 */
record ConsulEquality(int release) {
    /** Returns the service as Consul stores it. */
    static NodeService stored(NodeService service) {
        return ServiceStore.normalize(NodeServiceBuilder.from(service)
                .locallyRegisteredAsSidecar(false)
                .build());
    }

    /** Whether a registration skips its service altogether, and so does not assign a virtual IP either. */
    boolean repeats(NodeService existing, NodeService requested) {
        return CatalogEquality.same(
                existing,
                NodeServiceBuilder.from(requested)
                        .locallyRegisteredAsSidecar(false)
                        .build());
    }

    /** @param updated the service as it would be stored */
    boolean same(NodeService existing, NodeService updated) {
        return CatalogEquality.same(
                existing,
                NodeServiceBuilder.from(updated)
                        .socketPath(existing.socketPath())
                        .build());
    }

    /** @param updated the check as it would be stored */
    boolean same(HealthCheck existing, HealthCheck updated) {
        return CatalogEquality.same(
                existing,
                HealthCheckBuilder.from(updated)
                        .type(existing.type())
                        .interval(existing.interval())
                        .timeout(existing.timeout())
                        .exposedPort(existing.exposedPort())
                        .build());
    }
}
