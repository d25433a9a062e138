package dev.praetor.agent.http.handler.health;

import static dev.praetor.agent.http.Endpoint.AT;
import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.FILTER;
import static dev.praetor.agent.http.Endpoint.NODES;
import static dev.praetor.agent.http.Endpoint.PAGED;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.http.events.EventStreams;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;

/** {@code /v1/health} and {@code /v1/praetor/health}. */
public final class HealthEndpoints {
    private HealthEndpoints() {}

    public static void register(Routes routes, Api api, EventStreams streams) {
        routes.get("/v1/health/node/{node}", "List a node's checks")
                .query(BLOCKING, FILTER, AT)
                .returns(HealthCheck[].class)
                .handler(HealthNode.handler(api));
        routes.get("/v1/health/checks/{service}", "List a service's checks")
                .query(BLOCKING, FILTER, AT, NODES)
                .returns(HealthCheck[].class)
                .handler(new HealthChecks(api));
        routes.get("/v1/health/state/{state}", "List checks by status")
                .query(BLOCKING, FILTER, AT, NODES)
                .returns(HealthCheck[].class)
                .handler(new HealthState(api));
        routes.get("/v1/health/service/{service}", "List instances with their checks")
                .query(BLOCKING, FILTER, AT, NODES, "passing tag=TAG... peer=NAME merge-central-config cached")
                .returns(CheckServiceNode[].class)
                .produces("text/event-stream")
                .handler(new HealthService(api, streams, HealthService.Kind.SERVICE));
        routes.get("/v1/health/connect/{service}", "List mesh instances with their checks")
                .query(BLOCKING, FILTER, AT, NODES, "passing peer=NAME merge-central-config cached")
                .returns(CheckServiceNode[].class)
                .handler(new HealthService(api, streams, HealthService.Kind.CONNECT));
        routes.get("/v1/health/ingress/{service}", "List a service's ingress gateways with their checks")
                .query(BLOCKING, FILTER, NODES, "passing cached")
                .returns(CheckServiceNode[].class)
                .handler(new HealthService(api, streams, HealthService.Kind.INGRESS));
        routes.get("/v1/praetor/health", "List the instances of all services with their checks")
                .query(BLOCKING, FILTER, AT, PAGED, "passing service=NAME... tag=TAG...")
                .returns(CheckServiceNode[].class)
                .returnsField("Count", long.class)
                .produces("text/event-stream")
                .handler(new AllHealth(api, streams));
    }
}
