package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.catalog.ServiceSummaries;
import dev.praetor.model.catalog.ServiceSummary;
import dev.praetor.model.catalog.ServiceSummaryCodec;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.protocol.InternalMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.List;

/**
 * {@code GET /v1/internal/ui/services}: summaries of all services (http-api.md row 153). A filter applies to their
 * instances.
 */
record UiServices(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        String form = request.parameters().has("instances")
                ? ServiceDumpRequest.SERVICES_WITH_INSTANCES
                : ServiceDumpRequest.SERVICES;
        ServiceDumpRequest call = new ServiceDumpRequest(
                common.datacenter(request),
                "",
                false,
                false,
                common.source(request),
                request.parameters().text("peer"),
                options,
                form);
        return QueryMetaHeaders.onFailure(
                api.call(InternalMethods.SERVICE_DUMP, call, request).map(response -> response(response, form)));
    }

    private static List<ServiceSummary> summaries(IndexedNodesWithGateways dump, String form) {
        List<ServiceSummary> fromServer = dump.summaries();
        return fromServer != null
                ? fromServer
                : ServiceSummaries.of(dump, form.equals(ServiceDumpRequest.SERVICES_WITH_INSTANCES));
    }

    private static Response response(RpcResponse<IndexedNodesWithGateways> response, String form) {
        return Response.json(
                        response.encodings(),
                        form,
                        out -> JsonLists.write(out, summaries(response.value(), form), ServiceSummaryCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(response.value().meta()));
    }
}
