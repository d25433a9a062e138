package dev.praetor.agent.http.handler.federation;

import static dev.praetor.agent.http.Endpoint.BLOCKING;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeCodec;
import dev.praetor.model.federation.DatacenterIndexedCheckServiceNodes;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.FederationStateCodec;
import dev.praetor.model.federation.FederationStateQuery;
import dev.praetor.model.federation.FederationStateResponse;
import dev.praetor.model.federation.FederationStateResponseCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.FederationMethods;

/** {@code /v1/internal/federation-state} (http-api.md rows 148 to 150). */
public final class FederationEndpoints {

    private final Api api;
    private final CommonParameters common;

    private FederationEndpoints(Api api) {
        this.api = api;
        this.common = api.parameters();
    }

    public static void register(Routes routes, Api api) {
        FederationEndpoints endpoints = new FederationEndpoints(api);
        routes.get("/v1/internal/federation-state/{datacenter}", "Read a federation state")
                .query(BLOCKING)
                .returns(FederationStateResponse.class)
                .objectAction()
                .handler(endpoints::get);
        routes.get("/v1/internal/federation-states", "List federation states")
                .query(BLOCKING)
                .returns(FederationState[].class)
                .handler(endpoints::list);
        routes.get("/v1/internal/federation-states/mesh-gateways", "List mesh gateways by datacenter")
                .query(BLOCKING)
                .returns(Void.class)
                .returnsMapOf(CheckServiceNode[].class)
                .handler(endpoints::gateways);
    }

    private Reply<Response> get(Request request) {
        String name = request.requiredArgument("Missing datacenter name");
        FederationStateQuery query =
                new FederationStateQuery(name, common.datacenter(request), common.options(request));
        return QueryMetaHeaders.onFailure(
                api.call(FederationMethods.GET, query, request).map(response -> get(request, response.value())));
    }

    private static Response get(Request request, FederationStateResponse found) {
        return found.state() == null
                ? QueryMetaHeaders.missing(request, found.meta())
                : Response.json(JsonWriter.encode(found, FederationStateResponseCodec.INSTANCE))
                        .with(QueryMetaHeaders.headers(found.meta()));
    }

    private DCSpecificRequest request(Request request) {
        return new DCSpecificRequest(
                common.datacenter(request), null, QuerySourceCodec.ZERO, "", common.options(request));
    }

    private Reply<Response> list(Request request) {
        return QueryMetaHeaders.onFailure(api.call(FederationMethods.LIST, request(request), request)
                .map(response -> Response.json(
                                JsonLists.encode(response.value().states(), FederationStateCodec.INSTANCE))
                        .with(QueryMetaHeaders.headers(response.value().meta()))));
    }

    private Reply<Response> gateways(Request request) {
        return QueryMetaHeaders.onFailure(api.call(FederationMethods.LIST_MESH_GATEWAYS, request(request), request)
                .map(response -> Response.json(encode(response.value()))
                        .with(QueryMetaHeaders.headers(response.value().meta()))));
    }

    private static byte[] encode(DatacenterIndexedCheckServiceNodes found) {
        JsonWriter out = new JsonWriter();
        out.map(found.datacenterNodes(), Codecs.list(CheckServiceNodeCodec.INSTANCE));
        return out.toByteArray();
    }
}
