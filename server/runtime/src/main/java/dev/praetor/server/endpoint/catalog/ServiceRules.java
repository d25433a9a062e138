package dev.praetor.server.endpoint.catalog;

import dev.praetor.model.catalog.CatalogRules;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.protocol.RpcException;

/** Applies {@link CatalogRules} to a service in a request. */
public final class ServiceRules {

    private ServiceRules() {}

    /**
     * Validates a service and defaults its ID to its name.
     *
     * @throws RpcException with all errors in its mesh configuration, or with the first other error
     */
    public static NodeService prepare(NodeService service) {
        String violation = CatalogRules.violation(service);
        if (violation != null) {
            throw new RpcException(violation);
        }
        return service.id().isEmpty()
                ? NodeServiceBuilder.from(service).id(service.service()).build()
                : service;
    }
}
