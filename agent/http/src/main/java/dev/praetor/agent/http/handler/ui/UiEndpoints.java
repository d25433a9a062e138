package dev.praetor.agent.http.handler.ui;

import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;
import static dev.praetor.agent.http.Endpoint.FILTER;
import static dev.praetor.agent.http.Endpoint.READ;

import dev.praetor.agent.config.UiConfig;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.model.catalog.CatalogSummary;
import dev.praetor.model.catalog.NodeInfo;
import dev.praetor.model.catalog.ServiceSummary;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.mesh.ManualVirtualIpsRequest;
import dev.praetor.model.mesh.ManualVirtualIpsResponse;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** {@code /v1/internal/ui} and {@code /v1/internal/service-virtual-ip}. */
public final class UiEndpoints {

    private UiEndpoints() {}

    /**
     * Registers the endpoints.
     *
     * @param ui supplies the current configuration
     * @param blocking runs the requests to the metrics server
     * @param dnsDomains the domains in which ingress gateways serve their services
     */
    public static void register(
            Routes routes, Api api, Supplier<UiConfig> ui, Executor blocking, AclGuard guard, List<String> dnsDomains) {
        // A token in the query is meant for the metrics server.
        AclGuard headerGuard = guard.withToken(CommonParameters::headerToken);
        UiGateway gateway = new UiGateway(api, dnsDomains);
        routes.get("/v1/internal/ui/nodes", "List nodes with their services and checks")
                .query(BLOCKING, FILTER)
                .returns(NodeInfo[].class)
                .onWorker()
                .handler(new UiNodes(api));
        routes.get("/v1/internal/ui/node/{node}", "Read a node with its services and checks")
                .query(BLOCKING, "peer=NAME")
                .returns(NodeInfo.class)
                .onWorker()
                .handler(new UiNode(api));
        routes.get("/v1/internal/ui/services", "Summarize services")
                .query(BLOCKING, FILTER, "peer=NAME instances")
                .returns(ServiceSummary[].class)
                .onWorker()
                .handler(new UiServices(api));
        routes.get("/v1/internal/ui/catalog-overview", "Summarize the catalog's health")
                .query(READ)
                .returns(CatalogSummary.class)
                .onWorker()
                .handler(new UiCatalogOverview(api));
        routes.get("/v1/internal/ui/service-topology/{service}", "List a service's upstreams and downstreams")
                .requiredQuery("kind=KIND")
                .query(BLOCKING)
                .returns(TopologySummary.class)
                .onWorker()
                .handler(guard.serviceRead(new UiServiceTopology(api)));
        routes.get("/v1/internal/ui/exported-services", "List the services exported to a peer")
                .query(BLOCKING, "peer=NAME")
                .returns(ServiceSummary[].class)
                .onWorker()
                .handler(new UiExportedServices(api));
        routes.get("/v1/internal/ui/gateway-services-nodes/{gateway}", "Summarize a gateway's services")
                .query(BLOCKING)
                .returns(LinkedServiceSummary[].class)
                .onWorker()
                .handler(guard.serviceRead(gateway::services));
        routes.get("/v1/internal/ui/gateway-intentions/{gateway}", "List the intentions of a gateway's services")
                .query(BLOCKING)
                .returns(Intention[].class)
                .onWorker()
                .handler(guard.serviceRead(gateway::intentions));
        routes.put("/v1/internal/service-virtual-ip", "Assign virtual IPs to a service")
                .query(DATACENTER)
                .body(ManualVirtualIpsRequest.class)
                .returns(ManualVirtualIpsResponse.class)
                .handler(new ManualVirtualIps(api));
        routes.get("/v1/internal/ui/metrics-proxy/{path}", "Query the metrics provider")
                .produces("*/*")
                .handler(headerGuard.withPermissions(
                        new ConfiguredMetrics(ui, ProxySettings.of(System.getenv()), blocking)));
    }
}
