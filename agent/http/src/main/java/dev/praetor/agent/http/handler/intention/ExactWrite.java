package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionBuilder;
import dev.praetor.model.intention.IntentionRequest;

/**
 * {@code PUT /v1/connect/intentions/exact?source=&destination=}: writes the intention between two services (http-api.md
 * row 131). Names in the body are ignored.
 */
record ExactWrite(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        SourceAndDestination pair = SourceAndDestination.ofNonEmpty(request);
        String source = pair.source(false).name();
        String destination = pair.parsedDestination().name();
        IntentionBody body = JsonBody.strict(request, IntentionBodyCodec.INSTANCE, JsonBody.DECODE_FAILED);
        Intention intention = IntentionBuilder.from(body.toIntention())
                .id("")
                .sourceName(source)
                .destinationName(destination)
                .build();
        return IntentionCalls.apply(api, common, request, IntentionRequest.UPSERT, intention)
                .map(_ -> Responses.TRUE);
    }
}
