package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.intention.IntentionBuilder;
import dev.praetor.model.intention.IntentionRequest;

/**
 * {@code DELETE /v1/connect/intentions/exact?source=&destination=}: deletes the intention between two services
 * (http-api.md row 132).
 */
record ExactDelete(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        SourceAndDestination pair = SourceAndDestination.ofNonEmpty(request);
        IntentionBuilder names = new IntentionBuilder()
                .sourceName(pair.source(false).name())
                .destinationName(pair.parsedDestination().name());
        return IntentionCalls.apply(api, common, request, IntentionRequest.DELETE, names.build())
                .map(_ -> Responses.TRUE);
    }
}
