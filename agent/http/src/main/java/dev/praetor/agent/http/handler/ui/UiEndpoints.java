package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.config.UiConfig;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Routes;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** {@code /v1/internal/ui} and {@code /v1/internal/service-virtual-ip}. */
public final class UiEndpoints {
    private static final String PREFIX = "/v1/internal/ui/";
    private static final List<String> GET = List.of("GET");

    private UiEndpoints() {}

    /**
     * Registers the endpoints.
     *
     * @param ui supplies the current configuration
     * @param blocking reads responses from the metrics server
     * @param dnsDomains the domains in which ingress gateways serve their services
     */
    public static void register(
            Routes routes, Api api, Supplier<UiConfig> ui, Executor blocking, AclGuard guard, List<String> dnsDomains) {
        // A token in the query is meant for the metrics server.
        AclGuard headerGuard = guard.withToken(CommonParameters::headerToken);
        UiGateway gateway = new UiGateway(api, dnsDomains);
        routes.listing(PREFIX + "nodes", GET, new UiNodes(api))
                .listing(PREFIX + "node/", GET, new UiNode(api))
                .listing(PREFIX + "services", GET, new UiServices(api))
                .listing(PREFIX + "catalog-overview", GET, new UiCatalogOverview(api))
                .listing(PREFIX + "service-topology/", GET, guard.serviceRead(new UiServiceTopology(api)))
                .listing(PREFIX + "exported-services", GET, new UiExportedServices(api))
                .listing(PREFIX + "gateway-services-nodes/", GET, guard.serviceRead(gateway::services))
                .listing(PREFIX + "gateway-intentions/", GET, guard.serviceRead(gateway::intentions))
                .route("/v1/internal/service-virtual-ip", List.of("PUT"), new ManualVirtualIps(api))
                .route(
                        PREFIX + "metrics-proxy/",
                        GET,
                        headerGuard.withPermissions(new ConfiguredMetrics(ui, blocking)));
    }
}
