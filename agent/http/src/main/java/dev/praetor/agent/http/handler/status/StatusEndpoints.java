package dev.praetor.agent.http.handler.status;

import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.DatacenterRead;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.StatusMethods;

/**
 * {@code /v1/status}: the leader's address (empty if there is none) and the addresses of all servers (http-api.md rows
 * 107 and 108).
 */
public final class StatusEndpoints {
    private StatusEndpoints() {}

    public static void register(Routes routes, Api api) {
        routes.get("/v1/status/leader", "Read the leader's address")
                .query(DATACENTER)
                .returns(String.class)
                .handler(new DatacenterRead<>(
                        api,
                        StatusMethods.LEADER,
                        address -> Response.json(JsonWriter.encode(address, Codecs.STRING))));
        routes.get("/v1/status/peers", "List the addresses of Raft peers")
                .query(DATACENTER)
                .returns(String[].class)
                .handler(new DatacenterRead<>(
                        api,
                        StatusMethods.PEERS,
                        addresses -> Response.json(JsonLists.encode(addresses, Codecs.STRING))));
    }
}
