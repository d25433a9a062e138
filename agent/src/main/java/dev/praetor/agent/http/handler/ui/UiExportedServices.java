package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.protocol.InternalMethods;

/**
 * {@code GET /v1/internal/ui/exported-services}: the services exported to a peer (http-api.md row 154). Always empty until peering
 * is implemented.
 */
final class UiExportedServices implements Handler {
    private final Api api;
    private final CommonParameters common;

    UiExportedServices(Api api) {
        this.api = api;
        this.common = api.parameters();
    }

    @Override
    public Reply<Response> handle(Request request) {
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        ServiceDumpRequest call = new ServiceDumpRequest(
                common.datacenter(request),
                "",
                false,
                false,
                common.source(request),
                request.parameters().text("peer"),
                options);
        return QueryMetaHeaders.onFailure(api.router()
                .call(InternalMethods.EXPORTED_SERVICES_FOR_PEER, call, common.caller(request))
                .map(response -> Responses.EMPTY_LIST.with(
                        QueryMetaHeaders.headers(response.value().meta()))));
    }
}
