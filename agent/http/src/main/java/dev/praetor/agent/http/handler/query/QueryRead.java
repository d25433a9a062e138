package dev.praetor.agent.http.handler.query;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.query.PreparedQuerySpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.QueryMethods;

/** {@code GET /v1/query/<id>}: one query in a list (http-api.md row 98). */
final class QueryRead implements Handler {
    private final Api api;
    private final CommonParameters common;

    QueryRead(Api api) {
        this.api = api;
        this.common = api.parameters();
    }

    @Override
    public Reply<Response> handle(Request request) {
        QueryOptions options = common.options(request);
        PreparedQuerySpecificRequest call =
                new PreparedQuerySpecificRequest(common.datacenter(request), request.argumentText(), options);
        return QueryMetaHeaders.onFailure(api.router()
                .call(QueryMethods.GET, call, common.caller(request))
                .map(response -> Queries.response(response, options)));
    }
}
