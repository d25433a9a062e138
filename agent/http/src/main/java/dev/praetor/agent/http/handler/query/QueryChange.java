package dev.praetor.agent.http.handler.query;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.PreparedQueryCodec;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.QueryMethods;

/**
 * {@code PUT} and {@code DELETE /v1/query/<id>}: replaces or deletes a prepared query (http-api.md rows 99 and 100).
 */
record QueryChange(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        boolean isDelete = request.method().equals("DELETE");
        PreparedQuery body = isDelete || request.body().length == 0
                ? PreparedQueryCodec.ZERO
                : JsonBody.strict(request, PreparedQueryCodec.INSTANCE, JsonBody.DECODE_FAILED);
        PreparedQueryRequest call = new PreparedQueryRequest(
                common.datacenter(request),
                isDelete ? PreparedQueryRequest.DELETE : PreparedQueryRequest.UPDATE,
                PreparedQueryBuilder.from(body).id(request.argumentText()).build(),
                new WriteRequest(common.token(request)));
        return api.call(QueryMethods.APPLY, call, request).map(response -> Response.empty());
    }
}
