package dev.praetor.agent.http.handler.catalog;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.GatewayFallback;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.GatewayServiceCodec;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.GatewayMethods;
import java.util.List;
import java.util.Objects;

/**
 * {@code GET /v1/catalog/gateway-services/<gateway>}: the services of a gateway (http-api.md row 77). The list is empty
 * until all servers support gateways.
 */
record CatalogGatewayServices(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        if (request.argument().isEmpty()) {
            throw new HttpError(400, "Missing gateway name");
        }
        ServiceSpecificRequest call = new ServiceSpecificRequestBuilder()
                .datacenter(common.datacenter(request))
                .serviceName(request.argumentText())
                .options(options)
                .build();
        return QueryMetaHeaders.onFailure(api.call(GatewayMethods.GATEWAY_SERVICES, call, request)
                .map(response -> Response.json(JsonLists.encode(
                                Objects.requireNonNullElse(response.value().services(), List.of()),
                                GatewayServiceCodec.INSTANCE))
                        .with(QueryMetaHeaders.headers(response.value().meta(), options)))
                .otherwise(cause -> GatewayFallback.emptyList(
                        api, request, cause, meta -> QueryMetaHeaders.headers(meta, options))));
    }
}
