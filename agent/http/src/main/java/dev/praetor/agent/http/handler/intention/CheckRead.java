package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionQueryCheck;
import dev.praetor.model.intention.IntentionQueryCheckResponseCodec;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.IntentionMethods;
import java.util.List;

/**
 * {@code GET /v1/connect/intentions/check?source=&destination=}: whether a service may connect to another (http-api.md
 * row 129).
 */
record CheckRead(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        common.rejectEnterprise(request);
        List<String> types = request.parameters().all("source-type");
        String type = types.isEmpty() ? Intention.CONSUL : types.getFirst();
        SourceAndDestination pair = SourceAndDestination.of(request);
        // Other source types may have slashes in their names. The servers reject those types.
        NamedService source =
                type.equals(Intention.CONSUL) ? pair.source(false) : new NamedService("", "", "", pair.source());
        NamedService destination = pair.parsedDestination();
        IntentionQueryCheck check = new IntentionQueryCheck(
                source.namespace(), source.name(), destination.namespace(), destination.name(), "", "", type);
        IntentionQueryRequest call =
                new IntentionQueryRequest(common.datacenter(request), "", null, check, null, options);
        return api.call(IntentionMethods.CHECK, call, request)
                .map(response ->
                        Response.json(JsonWriter.encode(response.value(), IntentionQueryCheckResponseCodec.INSTANCE)));
    }
}
