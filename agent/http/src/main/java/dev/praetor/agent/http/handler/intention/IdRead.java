package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.request.QueryOptions;

/** {@code GET /v1/connect/intentions/<id>}: the intention with an ID (http-api.md row 133). */
record IdRead(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        return IntentionCalls.read(
                api,
                common,
                request,
                new IntentionQueryRequest(
                        common.datacenter(request), request.argumentText(), null, null, null, options));
    }
}
