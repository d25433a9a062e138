package dev.praetor.server.endpoint.internal;

import dev.praetor.protocol.InternalMethods;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.watch.Watches;

/** The catalog queries of the web UI. */
public final class InternalModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Watches watches = context.watches();
        registry.method(InternalMethods.NODE_DUMP, new InternalNodeDump(watches));
        registry.method(InternalMethods.NODE_INFO, new InternalNodeInfo(watches));
        registry.method(InternalMethods.SERVICE_DUMP, new InternalServiceDump(watches));
        registry.method(InternalMethods.EXPORTED_SERVICES_FOR_PEER, new InternalExportedServicesForPeer(watches));
        registry.method(InternalMethods.CATALOG_OVERVIEW, new InternalCatalogOverview(watches));
    }
}
