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
record QueryList(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        return QueryMetaHeaders.onFailure(api.call(
                        QueryMethods.LIST,
                        new DCSpecificRequest(common.datacenter(request), null, QuerySourceCodec.ZERO, "", options),
                        request)
                .map(response -> Queries.response(response, options)));
    }
}
