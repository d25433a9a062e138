package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionRequest;

/** {@code POST /v1/connect/intentions}: creates an intention and returns its ID (http-api.md row 127). */
record IdCreate(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        IntentionBody body = body(request);
        body.requireNoPartition();
        requireNoNamespace("SourceNS", body.sourceNamespace());
        requireNoNamespace("DestinationNS", body.destinationNamespace());
        return IntentionCalls.apply(api, common, request, IntentionRequest.CREATE, body.toIntention())
                .map(Response::id);
    }

    /** Unlike in other endpoints, a malformed body returns 500. */
    private static IntentionBody body(Request request) {
        try {
            return JsonBody.strict(request, IntentionBodyCodec.INSTANCE, "Failed to decode request body: ");
        } catch (HttpError malformed) {
            throw new HttpError(500, String.valueOf(malformed.getMessage()));
        }
    }

    private static void requireNoNamespace(String field, String namespace) {
        if (!namespace.isEmpty() && !namespace.equals(Intention.DEFAULT_NAMESPACE)) {
            throw new HttpError(
                    400, "Invalid " + field + "(" + namespace + "): Namespaces is a Consul Enterprise feature");
        }
    }
}
