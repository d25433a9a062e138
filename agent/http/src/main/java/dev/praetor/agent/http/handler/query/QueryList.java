package dev.praetor.agent.http.handler.query;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.QueryMethods;

/** {@code GET /v1/query}: all queries, ordered by ID (http-api.md row 97). */
final class QueryList implements Handler {
    private final Api api;
    private final CommonParameters common;

    QueryList(Api api) {
        this.api = api;
        this.common = api.parameters();
    }

    @Override
    public Reply<Response> handle(Request request) {
        QueryOptions options = common.options(request);
        return QueryMetaHeaders.onFailure(api.router()
                .call(
                        QueryMethods.LIST,
                        new DCSpecificRequest(common.datacenter(request), null, QuerySourceCodec.ZERO, "", options),
                        common.caller(request))
                .map(response -> Queries.response(response, options)));
    }
}
