package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.DatacenterRead;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.feature.FeatureUsageCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.FeatureMethods;
import java.util.List;

/** {@code GET /v1/praetor/features}: the features that every server supports or, with {@code used}, the version. */
final class ListFeatures implements Handler {

    private final Handler read;
    private final PraetorCalls calls;

    ListFeatures(Api api) {
        read = new DatacenterRead<>(api, FeatureMethods.LIST, ListFeatures::response);
        calls = new PraetorCalls(api);
    }

    /** A server that lacks the method supports no features. */
    @Override
    public Reply<Response> handle(Request request) {
        if (request.parameters().has("used")) {
            return used(request);
        }
        return read.handle(request)
                .otherwise(cause -> ErrorCode.of(cause) == ErrorCode.UNKNOWN_METHOD
                        ? Reply.of(response(List.of()))
                        : Reply.failed(cause));
    }

    /** Fails if the server lacks the method, because an empty list would allow any downgrade. */
    private Reply<Response> used(Request request) {
        DCSpecificRequest query = new DCSpecificRequest(
                calls.common().datacenter(request), null, QuerySourceCodec.ZERO, "", calls.options(request));
        return calls.call(FeatureMethods.USED, query, request)
                .map(usage -> Response.json(JsonWriter.encode(usage, FeatureUsageCodec.INSTANCE)));
    }

    private static Response response(List<String> names) {
        return Response.json(JsonLists.encode(names, Codecs.STRING));
    }
}
