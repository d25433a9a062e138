package dev.praetor.agent.http.handler.catalog;

import dev.praetor.agent.cache.CacheRequest;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CachedReads;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.DatacentersRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.server.route.Methods;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * {@code GET /v1/catalog/datacenters}: the known datacenters, nearest first; row 70. Ignores the index, wait,
 * datacenter and namespace. As in Consul, an error about conflicting consistency parameters is followed by the list.
 * With {@code cached}, returns the cached list while it is fresh.
 */
final class CatalogDatacenters implements Handler {
    private static final CacheRequest<DatacentersRequest, List<String>> QUESTION =
            CacheRequest.simple(Methods.CATALOG_LIST_DATACENTERS, DatacentersRequest::new);

    private final Api api;
    private final CommonParameters common;

    CatalogDatacenters(Api api) {
        this.api = api;
        this.common = api.parameters();
    }

    @Override
    public Reply<Response> handle(Request request) {
        QueryOptions options;
        try {
            options = common.consistency(request);
        } catch (HttpError error) {
            return ask(request, plain())
                    .map(list -> refused(error, shown(request, list.body().bytes())));
        }
        return ask(request, options.useCache() ? options : plain());
    }

    private static QueryOptions plain() {
        return new QueryOptionsBuilder().build();
    }

    private Reply<Response> ask(Request request, QueryOptions options) {
        QueryOptions asked =
                QueryOptionsBuilder.from(options).token(common.token(request)).build();
        return CachedReads.answer(
                api,
                QUESTION,
                asked,
                common.caller(request),
                answer -> Response.json(JsonLists.encode(answer.value(), Codecs.STRING)));
    }

    private static Response refused(HttpError error, byte[] list) {
        return Response.text(error.status(), error.getMessage() + new String(list, StandardCharsets.UTF_8));
    }

    /** Indents the list if requested. The server does this only for successful responses. */
    private byte[] shown(Request request, byte[] list) {
        boolean pretty = api.settings().alwaysPretty() || request.parameters().has("pretty");
        return pretty ? JsonWriter.indent(list, "    ") : list;
    }
}
