package dev.praetor.agent.http.handler.query;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExplainResponse;
import dev.praetor.model.query.PreparedQueryExplainResponseCodec;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.QueryMethods;

/**
 * {@code GET /v1/query/<id or name>/explain}: the query that would be executed, its template filled in (http-api.md row
 * 102).
 */
record QueryExplain(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        PreparedQueryExecuteRequest call =
                Queries.executeRequest(api, common, request, QueryEndpoints.EXPLAIN, options);
        return QueryMetaHeaders.onFailure(
                api.call(QueryMethods.EXPLAIN, call, request).map(response -> response(response.value(), options)));
    }

    private static Response response(PreparedQueryExplainResponse explained, QueryOptions options) {
        QueryMeta meta = Queries.withConsistency(explained.meta(), options);
        return Response.json(JsonWriter.encode(
                        new PreparedQueryExplainResponse(explained.query(), meta),
                        PreparedQueryExplainResponseCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(meta, options));
    }
}
