package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.DatacenterRead;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.wire.Codecs;
import dev.praetor.protocol.FeatureMethods;
import java.util.List;

/** {@code GET /v1/praetor/features}: the features that every server supports. */
final class ListFeatures implements Handler {

    private final Handler read;

    ListFeatures(Api api) {
        read = new DatacenterRead<>(api, FeatureMethods.LIST, ListFeatures::response);
    }

    /** A server that lacks the method supports no features. */
    @Override
    public Reply<Response> handle(Request request) {
        return read.handle(request)
                .otherwise(cause -> ErrorCode.of(cause) == ErrorCode.UNKNOWN_METHOD
                        ? Reply.of(response(List.of()))
                        : Reply.failed(cause));
    }

    private static Response response(List<String> names) {
        return Response.json(JsonLists.encode(names, Codecs.STRING));
    }
}
