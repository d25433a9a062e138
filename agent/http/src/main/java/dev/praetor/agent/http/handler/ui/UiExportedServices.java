package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedServiceList;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.catalog.ServiceSummary;
import dev.praetor.model.catalog.ServiceSummaryAccumulator;
import dev.praetor.model.catalog.ServiceSummaryCodec;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.protocol.InternalMethods;
import java.util.List;
import java.util.Objects;

/**
 * {@code GET /v1/internal/ui/exported-services}: the services exported to a peer (http-api.md row 154).
 */
record UiExportedServices(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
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
        return QueryMetaHeaders.onFailure(api.call(InternalMethods.EXPORTED_SERVICES_FOR_PEER, call, request)
                .map(response -> Response.json(JsonLists.encode(
                                summaries(response.value(), call.datacenter()), ServiceSummaryCodec.INSTANCE))
                        .with(QueryMetaHeaders.headers(response.value().meta()))));
    }

    private static List<ServiceSummary> summaries(IndexedServiceList exported, String datacenter) {
        return Objects.requireNonNullElse(exported.services(), List.<ServiceName>of()).stream()
                .map(service ->
                        ServiceSummaryAccumulator.withoutInstances(datacenter).summary(service.name()))
                .toList();
    }
}
