package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.intention.IndexedIntentions;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionCodec;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.intention.IntentionRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.IntentionMethods;
import java.util.List;

/** Helpers shared by the intention endpoints. */
final class IntentionCalls {

    private IntentionCalls() {}

    /** Writes or deletes an intention and returns its ID, if it has one. */
    static Reply<String> apply(
            Api api, CommonParameters common, Request request, String operation, Intention intention) {
        IntentionRequest call = new IntentionRequest(
                common.datacenter(request), operation, intention, new WriteRequest(common.token(request)));
        return api.call(IntentionMethods.APPLY, call, request).map(response -> response.value());
    }

    /**
     * Responds with one intention, without query metadata headers. Returns 404 if it does not exist, or 400 for a
     * malformed ID.
     */
    static Reply<Response> read(Api api, CommonParameters common, Request request, IntentionQueryRequest query) {
        return api.call(IntentionMethods.GET, query, request)
                .map(response -> firstIntention(response.value()))
                .otherwise(failure -> Reply.failed(withStatus(failure)));
    }

    private static Response firstIntention(IndexedIntentions found) {
        List<Intention> intentions = found.intentions();
        return intentions == null || intentions.isEmpty()
                ? Response.text(404, "")
                : Response.json(JsonWriter.encode(intentions.getFirst(), IntentionCodec.INSTANCE));
    }

    private static Throwable withStatus(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        return switch (ErrorCode.of(failure)) {
            case INTENTION_NOT_FOUND -> new HttpError(404, message);
            case INVALID_INTENTION_ID -> new HttpError(400, message);
            default -> failure;
        };
    }
}
