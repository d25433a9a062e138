package dev.praetor.agent.http.handler.query;

import dev.praetor.agent.cache.CacheRequest;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CachedReads;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.go.GoNumbers;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExecuteRequestBuilder;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.query.PreparedQueryExecuteResponseBuilder;
import dev.praetor.model.query.PreparedQueryExecuteResponseCodec;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.QueryMethods;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code GET /v1/query/<id or name>/execute}: the instances that a query finds (http-api.md row 101). */
record QueryExecute(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        PreparedQueryExecuteRequest requested =
                Queries.executeRequest(api, common, request, QueryEndpoints.EXECUTE, options);
        PreparedQueryExecuteRequest call = PreparedQueryExecuteRequestBuilder.from(requested)
                .connect(connect(request.parameters().text("connect")))
                .build();
        // The result depends on the token, so tokens do not share cache entries.
        CacheRequest<PreparedQueryExecuteRequest, PreparedQueryExecuteResponse> cacheRequest = new CacheRequest<>(
                QueryMethods.EXECUTE,
                queryOptions -> PreparedQueryExecuteRequestBuilder.from(call)
                        .options(queryOptions)
                        .build(),
                _ -> 0,
                CacheRequest.Kind.SIMPLE,
                options.token());
        return QueryMetaHeaders.onFailure(CachedReads.serve(
                api, cacheRequest, options, common.caller(request), response -> response(response.value(), options)));
    }

    private static boolean connect(String text) {
        try {
            return !text.isEmpty() && GoNumbers.parseBool(text);
        } catch (GoParseException malformed) {
            throw new HttpError(500, "Error parsing 'connect' value: " + malformed.getMessage());
        }
    }

    /** Unlike in other endpoints, an instance without checks has a null check list. */
    private static List<CheckServiceNode> withNullChecks(@Nullable List<CheckServiceNode> instances) {
        return instances == null
                ? List.of()
                : instances.stream()
                        .map(instance ->
                                instance.checks() != null && instance.checks().isEmpty()
                                        ? new CheckServiceNode(instance.node(), instance.service(), null)
                                        : instance)
                        .toList();
    }

    private static Response response(PreparedQueryExecuteResponse found, QueryOptions options) {
        QueryMeta meta = Queries.withConsistency(found.meta(), options);
        PreparedQueryExecuteResponse body = PreparedQueryExecuteResponseBuilder.from(found)
                .nodes(withNullChecks(found.nodes()))
                .meta(meta)
                .build();
        return Response.json(JsonWriter.encode(body, PreparedQueryExecuteResponseCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(meta, options));
    }
}
