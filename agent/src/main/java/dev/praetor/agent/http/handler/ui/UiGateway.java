package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.http.Absent;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.CatalogMethods;

/**
 * {@code GET /v1/internal/ui/gateway-services-nodes/<gateway>} and {@code gateway-intentions/<gateway>}; rows 156 and
 * 157. Gateways are not implemented yet, so both return Consul's response for an unknown gateway. Ignores filters.
 */
final class UiGateway implements Handler {
    private final Api api;
    private final CommonParameters common;

    UiGateway(Api api) {
        this.api = api;
        this.common = api.parameters();
    }

    @Override
    public Reply<Response> handle(Request request) {
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        if (request.argument().isEmpty()) {
            throw new HttpError(400, "Missing gateway name");
        }
        ServiceSpecificRequest call = new ServiceSpecificRequestBuilder()
                .datacenter(common.datacenter(request))
                .serviceName(Absent.NAME)
                .options(QueryOptionsBuilder.from(options).filter("").build())
                .build();
        return QueryMetaHeaders.onFailure(api.router()
                .call(CatalogMethods.SERVICE_NODES, call, common.caller(request))
                .map(response -> Responses.EMPTY_LIST.with(
                        QueryMetaHeaders.headers(response.value().meta()))));
    }
}
