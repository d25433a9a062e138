package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionBuilder;
import dev.praetor.model.intention.IntentionRequest;

/** {@code DELETE /v1/connect/intentions/<id>}: deletes the intention with an ID (http-api.md row 135). */
record IdDelete(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        Intention intention = new IntentionBuilder().id(request.argumentText()).build();
        return IntentionCalls.apply(api, api.parameters(), request, IntentionRequest.DELETE, intention)
                .map(_ -> Responses.TRUE);
    }
}
