package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CatalogSummaryCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.InternalMethods;

/**
 * {@code GET /v1/internal/ui/catalog-overview}: current catalog counts (http-api.md row 155). Ignores the namespace and
 * partition.
 */
record UiCatalogOverview(Api api) implements Handler {

    private enum EncodingKey {
        SUMMARY
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        DCSpecificRequest call =
                new DCSpecificRequest(common.datacenter(request), null, common.source(request), "", options);
        return api.call(InternalMethods.CATALOG_OVERVIEW, call, request)
                .map(response -> Response.json(
                        response.encodings(),
                        EncodingKey.SUMMARY,
                        out -> out.value(response.value(), CatalogSummaryCodec.INSTANCE)));
    }
}
