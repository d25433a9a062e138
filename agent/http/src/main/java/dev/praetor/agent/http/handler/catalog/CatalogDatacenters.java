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
import dev.praetor.protocol.CatalogMethods;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * {@code GET /v1/catalog/datacenters}: the known datacenters, nearest first (http-api.md row 70). Ignores the index,
 * wait, datacenter and namespace. As in Consul, an error about conflicting consistency parameters is followed by the
 * list. With {@code cached}, returns the cached list while it is fresh.
 */
record CatalogDatacenters(Api api) implements Handler {
    private static final CacheRequest<DatacentersRequest, List<String>> REQUEST =
            CacheRequest.simple(CatalogMethods.LIST_DATACENTERS, DatacentersRequest::new);

    @Override
    public Reply<Response> handle(Request request) {
        QueryOptions options;
        try {
            options = api.parameters().consistency(request);
        } catch (HttpError error) {
            return call(request, defaultOptions())
                    .map(list -> rejected(
                            error, indentIfRequested(request, list.body().bytes())));
        }
        return call(request, options.useCache() ? options : defaultOptions());
    }

    private static QueryOptions defaultOptions() {
        return new QueryOptionsBuilder().build();
    }

    private Reply<Response> call(Request request, QueryOptions options) {
        CommonParameters common = api.parameters();
        QueryOptions requested =
                QueryOptionsBuilder.from(options).token(common.token(request)).build();
        return CachedReads.serve(
                api,
                REQUEST,
                requested,
                common.caller(request),
                response -> Response.json(JsonLists.encode(response.value(), Codecs.STRING)));
    }

    private static Response rejected(HttpError error, byte[] list) {
        return Response.text(error.status(), error.getMessage() + new String(list, StandardCharsets.UTF_8));
    }

    /** Indents the list if requested. The server does this only for successful responses. */
    private byte[] indentIfRequested(Request request, byte[] list) {
        boolean pretty = api.settings().alwaysPretty() || request.parameters().has("pretty");
        return pretty ? JsonWriter.indent(list, "    ") : list;
    }
}
