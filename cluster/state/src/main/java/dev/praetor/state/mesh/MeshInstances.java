package dev.praetor.state.mesh;

import dev.praetor.model.catalog.NodeService;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.catalog.ServiceSummary;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import java.util.List;

/** Catalog lookups for the mesh. */
public final class MeshInstances {

    private MeshInstances() {}

    /** Returns all proxies and native instances. */
    static List<ServiceInstance> all(StateReader state) {
        return state.table(CatalogTables.SERVICES)
                .rows(CatalogTables.SERVICES_BY_DESTINATION)
                .prefix(Scope.LOCAL.prefix())
                .toList();
    }

    /** Returns the proxies and native instances of a service. */
    static List<NodeService> of(StateReader state, String service) {
        return state
                .table(CatalogTables.SERVICES)
                .rows(CatalogTables.SERVICES_BY_DESTINATION)
                .prefix(new KeyBuilder().name(service).build())
                .toList()
                .stream()
                .map(ServiceInstance::service)
                .toList();
    }

    /** Returns the names of the services that are neither proxies nor gateways. The first instance decides. */
    public static List<String> typicalServices(StateReader state) {
        return state.table(CatalogTables.SERVICE_NAMES).rows().prefix(Scope.LOCAL.prefix()).toList().stream()
                .map(ServiceSummary::name)
                .filter(name -> isTypical(state, name))
                .toList();
    }

    static boolean isTypical(StateReader state, String service) {
        Cursor<ServiceInstance> instances = state.table(CatalogTables.SERVICES)
                .rows(CatalogTables.SERVICES_BY_NAME)
                .prefix(new KeyBuilder().name(service).build());
        return instances.next() && instances.value().service().kind().isEmpty();
    }
}
