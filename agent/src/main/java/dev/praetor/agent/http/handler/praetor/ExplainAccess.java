package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLAuthorizationRequest;
import dev.praetor.model.acl.ACLAuthorizationRequestCodec;
import dev.praetor.model.acl.rule.AccessCheck;
import dev.praetor.model.explain.ExplainAccessRequest;
import dev.praetor.model.explain.ExplainLimits;
import dev.praetor.model.explain.ExplainedAccess;
import dev.praetor.model.explain.ExplainedAccessCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.server.route.PraetorMethods;
import java.util.List;

/**
 * {@code /v1/praetor/explain/access}: explains why a token is allowed or denied access. A body may hold several
 * queries.
 */
record ExplainAccess(PraetorCalls calls) implements Handler {

    private static final String UNKNOWN_TOKEN = "does not exist: ACL not found";

    @Override
    public Reply<Response> handle(Request request) {
        boolean one = request.method().equals("GET");
        List<ACLAuthorizationRequest> questions = one ? List.of(question(request.parameters())) : questions(request);
        check(questions);
        ExplainAccessRequest call = new ExplainAccessRequest(
                calls.common().datacenter(request),
                request.parameters().text("accessor"),
                questions,
                calls.options(request));
        return calls.call(PraetorMethods.EXPLAIN_ACCESS, call, request)
                .map(answers -> one ? shown(answers.getFirst()) : shown(answers))
                .otherwise(cause -> Reply.failed(
                        String.valueOf(cause.getMessage()).endsWith(UNKNOWN_TOKEN)
                                ? new HttpError(404, "Requested token " + UNKNOWN_TOKEN)
                                : cause));
    }

    private static ACLAuthorizationRequest question(Parameters parameters) {
        return new ACLAuthorizationRequest(
                parameters.text("resource"), parameters.text("segment"), parameters.text("access"));
    }

    private static List<ACLAuthorizationRequest> questions(Request request) {
        return JsonBody.strict(
                request, Codecs.list(ACLAuthorizationRequestCodec.INSTANCE), "Failed to decode request body: ");
    }

    /** The servers validate this too, but their error would become a 500. */
    private static void check(List<ACLAuthorizationRequest> questions) {
        try {
            ExplainLimits.check(questions);
            questions.forEach(AccessCheck::of);
        } catch (IllegalArgumentException wrong) {
            throw new HttpError(400, String.valueOf(wrong.getMessage()));
        }
    }

    private static Response shown(ExplainedAccess answer) {
        return Response.json(JsonWriter.encode(answer, ExplainedAccessCodec.INSTANCE));
    }

    private static Response shown(List<ExplainedAccess> answers) {
        return Response.json(JsonLists.encode(answers, ExplainedAccessCodec.INSTANCE));
    }
}
