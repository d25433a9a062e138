package dev.praetor.agent.http.handler.catalog;

import dev.praetor.agent.cache.CacheRequest;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CachedReads;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedServices;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code GET /v1/catalog/services}: the names of all services with the union of their tags (http-api.md row 72). */
record CatalogServices(Api api) implements Handler {

    private enum EncodingKey {
        SERVICES
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        DCSpecificRequest call = new DCSpecificRequest(
                common.datacenter(request), CommonParameters.nodeMeta(request), common.source(request), "", options);
        CacheRequest<DCSpecificRequest, IndexedServices> cacheRequest = CacheRequest.refreshed(
                CatalogMethods.LIST_SERVICES,
                queryOptions -> new DCSpecificRequest(
                        call.datacenter(), call.nodeMetaFilters(), call.source(), "", queryOptions),
                services -> services.meta().index(),
                "");
        return QueryMetaHeaders.onFailure(CachedReads.serve(
                api, cacheRequest, options, common.caller(request), response -> response(response, options)));
    }

    private static Response response(RpcResponse<IndexedServices> response, QueryOptions options) {
        return Response.json(
                        response.encodings(),
                        EncodingKey.SERVICES,
                        out -> write(out, response.value().services()))
                .with(QueryMetaHeaders.headers(response.value().meta(), options));
    }

    private static void write(JsonWriter out, @Nullable Map<String, List<String>> services) {
        out.map(services == null ? Map.of() : services, Codecs.list(Codecs.STRING));
    }
}
