package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.explain.ExplainListingRequest;
import dev.praetor.model.explain.IndexedListingExplanation;
import dev.praetor.model.explain.ListingExplanation;
import dev.praetor.model.explain.ListingExplanationCodec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.PraetorMethods;

/** {@code GET /v1/praetor/explain/listing}: why a node or an instance is still in the catalog. */
record ExplainListing(PraetorCalls calls) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        Parameters parameters = request.parameters();
        ExplainListingRequest query = new ExplainListingRequest(
                calls.common().datacenter(request),
                parameters.text("node"),
                parameters.text("id"),
                calls.options(request));
        if (query.node().isEmpty()) {
            throw new HttpError(400, "Missing node name");
        }
        return QueryMetaHeaders.onFailure(calls.call(PraetorMethods.EXPLAIN_LISTING, query, request)
                .map(response -> toResponse(query, response)));
    }

    private static Response toResponse(ExplainListingRequest request, IndexedListingExplanation response) {
        ListingExplanation listing = response.listing();
        if (listing == null) {
            String instance = request.serviceId().isEmpty() ? "" : " with an instance \"" + request.serviceId() + "\"";
            throw new HttpError(404, "The catalog has no node \"" + request.node() + "\"" + instance);
        }
        return Response.json(JsonWriter.encode(listing, ListingExplanationCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(response.meta()));
    }
}
