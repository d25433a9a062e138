package dev.praetor.agent.http.handler.query;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.query.PreparedQueryCodec;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.QueryMethods;

/** {@code POST /v1/query}: creates a prepared query and returns its ID (http-api.md row 96). */
record QueryCreate(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        PreparedQueryRequest call = new PreparedQueryRequest(
                common.datacenter(request),
                PreparedQueryRequest.CREATE,
                JsonBody.strict(request, PreparedQueryCodec.INSTANCE, JsonBody.DECODE_FAILED),
                new WriteRequest(common.token(request)));
        return api.call(QueryMethods.APPLY, call, request).map(response -> Response.id(response.value()));
    }
}
