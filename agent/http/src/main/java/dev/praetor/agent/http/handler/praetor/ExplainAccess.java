package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.ACLAuthorizationRequest;
import dev.praetor.model.acl.rule.ACLAuthorizationRequestCodec;
import dev.praetor.model.acl.rule.AccessCheck;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.explain.ExplainAccessRequest;
import dev.praetor.model.explain.ExplainLimits;
import dev.praetor.model.explain.ExplainedAccess;
import dev.praetor.model.explain.ExplainedAccessCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.PraetorMethods;
import java.util.List;

/**
 * {@code /v1/praetor/explain/access}: explains why a token is allowed or denied access. A body may hold several
 * queries.
 */
record ExplainAccess(PraetorCalls calls) implements Handler {

    private static final String UNKNOWN_TOKEN = "Requested token does not exist: ACL not found";

    @Override
    public Reply<Response> handle(Request request) {
        boolean single = request.method().equals("GET");
        List<ACLAuthorizationRequest> requests = single ? List.of(request(request.parameters())) : requests(request);
        check(requests);
        ExplainAccessRequest call = new ExplainAccessRequest(
                calls.common().datacenter(request),
                request.parameters().text("accessor"),
                requests,
                calls.options(request));
        return calls.call(PraetorMethods.EXPLAIN_ACCESS, call, request)
                .map(responses -> single ? toResponse(responses.getFirst()) : toResponse(responses))
                .otherwise(cause -> Reply.failed(
                        ErrorCode.of(cause) == ErrorCode.ACL_OBJECT_NOT_FOUND
                                ? new HttpError(404, UNKNOWN_TOKEN)
                                : cause));
    }

    private static ACLAuthorizationRequest request(Parameters parameters) {
        return new ACLAuthorizationRequest(
                parameters.text("resource"), parameters.text("segment"), parameters.text("access"));
    }

    private static List<ACLAuthorizationRequest> requests(Request request) {
        return JsonBody.strict(
                request, Codecs.list(ACLAuthorizationRequestCodec.INSTANCE), "Failed to decode request body: ");
    }

    /** The servers validate this too, but their error would become a 500. */
    private static void check(List<ACLAuthorizationRequest> requests) {
        try {
            ExplainLimits.check(requests);
            requests.forEach(AccessCheck::of);
        } catch (IllegalArgumentException e) {
            throw new HttpError(400, String.valueOf(e.getMessage()));
        }
    }

    private static Response toResponse(ExplainedAccess response) {
        return Response.json(JsonWriter.encode(response, ExplainedAccessCodec.INSTANCE));
    }

    private static Response toResponse(List<ExplainedAccess> responses) {
        return Response.json(JsonLists.encode(responses, ExplainedAccessCodec.INSTANCE));
    }
}
