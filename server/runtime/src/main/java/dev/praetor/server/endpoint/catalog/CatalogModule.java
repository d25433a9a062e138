package dev.praetor.server.endpoint.catalog;

import dev.praetor.consensus.Consensus;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.server.endpoint.DistanceSorter;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.maintenance.MaintenanceOrders;
import dev.praetor.server.endpoint.mesh.VirtualIpActivation;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.CheckKey;
import java.util.function.Predicate;

/** The catalog of nodes and services. */
public record CatalogModule(MaintenanceOrders maintenance, Predicate<CheckKey> isLeadersMark) implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Consensus consensus = context.consensus();
        Watches watches = context.watches();
        Proposals proposals = context.proposals();
        DistanceSorter sorter = new DistanceSorter(consensus, context.datacenter());

        registry.method(
                CatalogMethods.REGISTER,
                new CatalogRegister(
                        proposals, new VirtualIpActivation(context), context.agentlessReserved(), context.members()));
        registry.method(CatalogMethods.DEREGISTER, new CatalogDeregister(proposals, isLeadersMark));
        registry.method(CatalogMethods.HEALTH_UPDATE, new CatalogHealthUpdate(proposals));
        registry.method(
                CatalogMethods.LIST_DATACENTERS, new CatalogListDatacenters(context.pools(), context.datacenter()));
        registry.method(CatalogMethods.LIST_NODES, new CatalogListNodes(watches, sorter));
        registry.method(CatalogMethods.LIST_SERVICES, new CatalogListServices(watches));
        registry.method(CatalogMethods.SERVICE_LIST, new CatalogServiceList(watches));
        registry.method(CatalogMethods.SERVICE_NODES, new CatalogServiceNodes(watches, sorter));
        registry.method(CatalogMethods.NODE_SERVICES, new CatalogNodeServices(watches));
        registry.method(
                CatalogMethods.NODE_SERVICE_LIST,
                new CatalogNodeServiceList(watches, proposals, maintenance, context.clock()));
    }
}
