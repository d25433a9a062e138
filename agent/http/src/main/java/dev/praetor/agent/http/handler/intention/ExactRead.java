package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.intention.IntentionQueryExact;
import dev.praetor.model.intention.IntentionQueryExactBuilder;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.request.QueryOptions;

/**
 * {@code GET /v1/connect/intentions/exact?source=&destination=}: the intention between two services (http-api.md row
 * 130).
 */
record ExactRead(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        SourceAndDestination pair = SourceAndDestination.of(request);
        NamedService source = pair.source(true);
        NamedService destination = pair.parsedDestination();
        IntentionQueryExact names = new IntentionQueryExactBuilder()
                .sourcePeer(source.peer())
                .sourceNamespace(source.namespace())
                .sourceName(source.name())
                .destinationNamespace(destination.namespace())
                .destinationName(destination.name())
                .build();
        return IntentionCalls.read(
                api,
                common,
                request,
                new IntentionQueryRequest(common.datacenter(request), "", null, null, names, options));
    }
}
