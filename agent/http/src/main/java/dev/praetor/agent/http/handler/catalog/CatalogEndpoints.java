package dev.praetor.agent.http.handler.catalog;

import static dev.praetor.agent.http.Endpoint.AT;
import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.FILTER;
import static dev.praetor.agent.http.Endpoint.NODES;

import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Routes;
import dev.praetor.model.catalog.GatewayService;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeServiceList;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.model.request.DeregisterRequest;

/** {@code /v1/catalog}. */
public final class CatalogEndpoints {
    private CatalogEndpoints() {}

    public static void register(Routes routes, Api api, AclGuard guard) {
        routes.put("/v1/catalog/register", "Register a node, service or check")
                .body(RegisterRequest.class)
                .returns(boolean.class)
                .handler(new CatalogRegister(api));
        routes.put("/v1/catalog/deregister", "Deregister a node, service or check")
                .body(DeregisterRequest.class)
                .returns(boolean.class)
                .handler(new CatalogDeregister(api));
        routes.get("/v1/catalog/datacenters", "List datacenters")
                .query("cached")
                .returns(String[].class)
                .handler(new CatalogDatacenters(api));
        routes.get("/v1/catalog/nodes", "List nodes")
                .query(BLOCKING, FILTER, AT, NODES)
                .returns(Node[].class)
                .handler(new CatalogNodes(api));
        routes.get("/v1/catalog/services", "List services and their tags")
                .query(BLOCKING, FILTER, AT, "node-meta=KEY:VALUE... cached")
                .returnsMapOf(String[].class)
                .handler(new CatalogServices(api));
        routes.get("/v1/catalog/service/{service}", "List a service's instances")
                .query(BLOCKING, FILTER, AT, NODES, "tag=TAG... peer=NAME merge-central-config cached")
                .returns(ServiceNode[].class)
                .handler(new CatalogServiceNodes(api, false));
        routes.get("/v1/catalog/connect/{service}", "List a service's mesh instances")
                .query(BLOCKING, FILTER, AT, NODES, "tag=TAG... peer=NAME merge-central-config cached")
                .returns(ServiceNode[].class)
                .handler(new CatalogServiceNodes(api, true));
        routes.get("/v1/catalog/node/{node}", "Read a node and its services by ID")
                .query(BLOCKING, FILTER, AT)
                .returns(NodeServices.class, Void.class)
                .handler(CatalogNode.handler(api));
        routes.get("/v1/catalog/node-services/{node}", "Read a node and a list of its services")
                .query(BLOCKING, FILTER, AT, "merge-central-config")
                .returns(NodeServiceList.class)
                .handler(CatalogNodeServices.handler(api));
        routes.get("/v1/catalog/gateway-services/{gateway}", "List a gateway's services")
                .query(BLOCKING)
                .returns(GatewayService[].class)
                .handler(guard.serviceRead(new CatalogGatewayServices(api)));
    }
}
