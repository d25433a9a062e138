package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.MESH;
import static dev.praetor.model.acl.rule.Resource.NODE;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;

import dev.praetor.model.catalog.HealthUpdate;
import dev.praetor.model.catalog.HealthUpdateCodec;
import dev.praetor.model.catalog.IndexedNodeServiceList;
import dev.praetor.model.catalog.IndexedNodeServiceListCodec;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.IndexedNodeServicesCodec;
import dev.praetor.model.catalog.IndexedNodes;
import dev.praetor.model.catalog.IndexedNodesCodec;
import dev.praetor.model.catalog.IndexedServiceList;
import dev.praetor.model.catalog.IndexedServiceListCodec;
import dev.praetor.model.catalog.IndexedServiceNodes;
import dev.praetor.model.catalog.IndexedServiceNodesCodec;
import dev.praetor.model.catalog.IndexedServices;
import dev.praetor.model.catalog.IndexedServicesCodec;
import dev.praetor.model.catalog.OverdueProbes;
import dev.praetor.model.catalog.OverdueProbesCodec;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.maintenance.MaintenanceReply;
import dev.praetor.model.maintenance.MaintenanceReplyCodec;
import dev.praetor.model.maintenance.MaintenanceRequest;
import dev.praetor.model.maintenance.MaintenanceRequestCodec;
import dev.praetor.model.maintenance.MaintenanceUpdate;
import dev.praetor.model.maintenance.MaintenanceUpdateCodec;
import dev.praetor.model.removal.RemovalDoneRequest;
import dev.praetor.model.removal.RemovalDoneRequestCodec;
import dev.praetor.model.removal.RemoveReply;
import dev.praetor.model.removal.RemoveReplyCodec;
import dev.praetor.model.removal.RemoveRequest;
import dev.praetor.model.removal.RemoveRequestCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.request.DatacentersRequest;
import dev.praetor.model.request.DatacentersRequestCodec;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.DeregisterRequestCodec;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.NodeSpecificRequestCodec;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/** The {@code Catalog.*} RPC methods (wire-rpc.md section 5). */
public final class CatalogMethods {

    /** Registers a node, a service and checks. */
    public static final Method<RegisterRequest, Nothing> REGISTER = new Method<>(
            "Catalog.Register",
            PermissionRules.of(check(NODE, WRITE), check(SERVICE, WRITE), check(MESH, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("catalog.register").withClientCounter("catalog_register"),
            Routing.ticketedWrite(),
            RegisterRequestCodec.INSTANCE,
            new NothingCodec());

    /** Removes a check, a service or a node. */
    public static final Method<DeregisterRequest, Nothing> DEREGISTER = new Method<>(
            "Catalog.Deregister",
            PermissionRules.of(check(NODE, WRITE), check(SERVICE, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("catalog.deregister").withClientCounter("catalog_deregister"),
            Routing.ticketedWrite(),
            DeregisterRequestCodec.INSTANCE,
            new NothingCodec());

    /**
     * Updates the health of a stored instance or node, and returns whether that needs a stand-in check. A Praetor
     * extension.
     */
    public static final Method<HealthUpdate, Boolean> HEALTH_UPDATE = new Method<>(
            "Catalog.HealthUpdate",
            PermissionRules.of(check(NODE, WRITE), check(SERVICE, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            HealthUpdateCodec.INSTANCE,
            Codecs.BOOL);

    /** Gives the leader evidence on which it may suspect the node's instances. A Praetor extension. */
    public static final Method<OverdueProbes, Nothing> OVERDUE = new Method<>(
            "Catalog.Overdue",
            PermissionRules.of(PermissionRule.require(NODE, WRITE, OverdueProbes::node)),
            RateClass.WRITE,
            Routing.<OverdueProbes>write().harmlessToRepeat(),
            OverdueProbesCodec.INSTANCE,
            new NothingCodec());

    /** Permanently removes a service instance or node. A Praetor extension. */
    public static final Method<RemoveRequest, RemoveReply> REMOVE = new Method<>(
            "Catalog.Remove",
            PermissionRules.of(check(NODE, WRITE), check(SERVICE, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            RemoveRequestCodec.INSTANCE,
            RemoveReplyCodec.INSTANCE);

    /** Confirms that an agent has processed a removal. A Praetor extension. */
    public static final Method<RemovalDoneRequest, Nothing> REMOVAL_DONE = new Method<>(
            "Catalog.RemovalDone",
            PermissionRules.of(check(NODE, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            RemovalDoneRequestCodec.INSTANCE,
            new NothingCodec());

    /** Sets the maintenance mode of any node or instance. A Praetor extension. */
    public static final Method<MaintenanceRequest, MaintenanceReply> MAINTENANCE_SET = new Method<>(
            "Catalog.MaintenanceSet",
            PermissionRules.of(check(NODE, WRITE), check(SERVICE, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            MaintenanceRequestCodec.INSTANCE,
            MaintenanceReplyCodec.INSTANCE);

    /** {@link #MAINTENANCE_SET} with a condition, which older servers would ignore. */
    public static final Method<MaintenanceRequest, MaintenanceReply> MAINTENANCE_SET_GUARDED = new Method<>(
            "Catalog.MaintenanceSetGuarded",
            PermissionRules.of(check(NODE, WRITE), check(SERVICE, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            MaintenanceRequestCodec.INSTANCE,
            MaintenanceReplyCodec.INSTANCE);

    /** Reports an agent's progress with a maintenance order. Returns false if the order has ended. */
    public static final Method<MaintenanceUpdate, Boolean> MAINTENANCE_UPDATE = new Method<>(
            "Catalog.MaintenanceUpdate",
            PermissionRules.of(check(NODE, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            MaintenanceUpdateCodec.INSTANCE,
            Codecs.BOOL);

    /** Lists the known datacenters, nearest first. */
    public static final Method<DatacentersRequest, List<String>> LIST_DATACENTERS = new Method<>(
            "Catalog.ListDatacenters",
            PermissionRules.none(),
            RateClass.READ,
            MethodMetrics.NONE.withClientCounter("catalog_datacenters").withCacheType("catalog-datacenters"),
            Routing.<DatacentersRequest>open(request -> "").harmlessToRepeat(),
            DatacentersRequestCodec.INSTANCE,
            Codecs.list(Codecs.STRING));

    /** Lists all nodes. */
    public static final Method<DCSpecificRequest, IndexedNodes> LIST_NODES = new Method<>(
            "Catalog.ListNodes",
            PermissionRules.of(filter(NODE)),
            RateClass.READ,
            MethodMetrics.NONE.withClientCounter("catalog_nodes"),
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedNodesCodec.INSTANCE);

    /** Lists all services with their tags. */
    public static final Method<DCSpecificRequest, IndexedServices> LIST_SERVICES = new Method<>(
            "Catalog.ListServices",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.READ,
            MethodMetrics.NONE.withClientCounter("catalog_services").withCacheType("catalog-list-services"),
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedServicesCodec.INSTANCE);

    /** Lists all service names. Only Consul's client agents call it, for their mesh gateways. */
    public static final Method<DCSpecificRequest, IndexedServiceList> SERVICE_LIST = new Method<>(
            "Catalog.ServiceList",
            PermissionRules.of(filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedServiceListCodec.INSTANCE);

    /** Lists a service's instances with their nodes. */
    public static final Method<ServiceSpecificRequest, IndexedServiceNodes> SERVICE_NODES = new Method<>(
            "Catalog.ServiceNodes",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.READ,
            MethodMetrics.NONE
                    .withClientCounter("catalog_service_nodes")
                    .withCacheType("catalog-services")
                    .withServiceQueries("catalog"),
            Routing.read(),
            ServiceSpecificRequestCodec.INSTANCE,
            IndexedServiceNodesCodec.INSTANCE);

    /** Reads a node with its services, keyed by ID. */
    public static final Method<NodeSpecificRequest, IndexedNodeServices> NODE_SERVICES = new Method<>(
            "Catalog.NodeServices",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.READ,
            MethodMetrics.NONE.withClientCounter("catalog_node_services"),
            Routing.read(),
            NodeSpecificRequestCodec.INSTANCE,
            IndexedNodeServicesCodec.INSTANCE);

    /** Reads a node with its services as a list. */
    public static final Method<NodeSpecificRequest, IndexedNodeServiceList> NODE_SERVICE_LIST = new Method<>(
            "Catalog.NodeServiceList",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.READ,
            MethodMetrics.NONE.withClientCounter("catalog_node_service_list"),
            Routing.read(),
            NodeSpecificRequestCodec.INSTANCE,
            IndexedNodeServiceListCodec.INSTANCE);

    private CatalogMethods() {}
}
