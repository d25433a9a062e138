package dev.praetor.agent.http.handler.coordinate;

import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Routes;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.coordinate.CoordinateUpdateRequest;
import dev.praetor.model.coordinate.DatacenterMap;

/** {@code /v1/coordinate}. */
public final class CoordinateEndpoints {
    private CoordinateEndpoints() {}

    /** Registers the endpoints, which only report an error unless coordinates are {@code enabled}. */
    public static void register(Routes routes, Api api, boolean enabled) {
        Handler disabled = request -> {
            throw new HttpError(401, "Coordinate support disabled");
        };
        routes.get("/v1/coordinate/datacenters", "List the servers' WAN coordinates")
                .returns(DatacenterMap[].class)
                .handler(enabled ? new CoordinateDatacenters(api) : disabled);
        routes.get("/v1/coordinate/nodes", "List LAN coordinates")
                .query(BLOCKING, "segment=NAME")
                .returns(Coordinate[].class)
                .handler(enabled ? new CoordinateNodes(api) : disabled);
        routes.get("/v1/coordinate/node/{node}", "Read a node's LAN coordinates")
                .query(BLOCKING, "segment=NAME")
                .returns(Coordinate[].class)
                .handler(enabled ? new CoordinateNode(api) : disabled);
        routes.put("/v1/coordinate/update", "Set a node's LAN coordinate")
                .query(DATACENTER)
                .body(CoordinateUpdateRequest.class)
                .handler(enabled ? new CoordinateUpdate(api) : disabled);
    }
}
