package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.explain.ExplainHealthRequest;
import dev.praetor.model.explain.HealthExplanationCodec;
import dev.praetor.model.explain.IndexedHealthExplanation;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.PraetorMethods;

/** {@code GET /v1/praetor/explain/health}: why a service or node is not passing. */
record ExplainHealth(PraetorCalls calls) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        Parameters parameters = request.parameters();
        ExplainHealthRequest query = new ExplainHealthRequest(
                calls.common().datacenter(request),
                parameters.text("service"),
                parameters.text("node"),
                parameters.text("id"),
                calls.options(request));
        if (query.service().isEmpty() == query.node().isEmpty()) {
            throw new HttpError(400, "Must specify either a service or a node");
        }
        return QueryMetaHeaders.onFailure(
                calls.call(PraetorMethods.EXPLAIN_HEALTH, query, request).map(ExplainHealth::toResponse));
    }

    private static Response toResponse(IndexedHealthExplanation response) {
        return Response.json(JsonWriter.encode(response.explanation(), HealthExplanationCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(response.meta()));
    }
}
