package dev.praetor.server.endpoint.federation;

import dev.praetor.protocol.FederationMethods;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** Federation states. */
public final class FederationModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        FederationEndpoints endpoints = new FederationEndpoints(
                context.proposals(), context.watches(), context.clock(), context.isPrimaryDatacenter());
        registry.method(FederationMethods.APPLY, (request, _) -> endpoints.apply(request));
        registry.method(FederationMethods.GET, endpoints::requireReplicated, endpoints::get);
        registry.method(FederationMethods.LIST, endpoints::requireReplicated, endpoints::list);
        registry.method(FederationMethods.LIST_MESH_GATEWAYS, endpoints::requireReplicated, endpoints::gateways);
    }
}
