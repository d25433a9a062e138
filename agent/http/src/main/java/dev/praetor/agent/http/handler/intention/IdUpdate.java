package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionBuilder;
import dev.praetor.model.intention.IntentionRequest;

/** {@code PUT /v1/connect/intentions/<id>}: updates an intention and returns its ID (http-api.md row 134). */
record IdUpdate(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        IntentionBody body = JsonBody.strict(request, IntentionBodyCodec.INSTANCE, JsonBody.DECODE_FAILED);
        body.requireNoPartition();
        Intention intention = IntentionBuilder.from(body.toIntention())
                .id(request.argumentText())
                .build();
        return IntentionCalls.apply(api, common, request, IntentionRequest.UPDATE, intention)
                .map(Response::id);
    }
}
