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
record QueryRead(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        PreparedQuerySpecificRequest call =
                new PreparedQuerySpecificRequest(common.datacenter(request), request.argumentText(), options);
        return QueryMetaHeaders.onFailure(
                api.call(QueryMethods.GET, call, request).map(response -> Queries.response(response, options)));
    }
}
