package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.search.IndexedSearchResult;
import dev.praetor.model.search.SearchRequest;
import dev.praetor.model.search.SearchResultCodec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.PraetorMethods;
import dev.praetor.state.search.SearchQuery;
import java.util.List;

/** {@code GET /v1/praetor/search}: finds objects that contain a string. */
record Search(PraetorCalls calls) implements Handler {

    private static final int DEFAULT_LIMIT = 50;

    @Override
    public Reply<Response> handle(Request request) {
        QueryOptions options = calls.options(request);
        Parameters parameters = request.parameters();
        String text = parameters.text("q");
        List<String> in = kinds(parameters.text("in"));
        int limit = limit(parameters.text("limit"));
        String after = parameters.text("after");
        check(text, in, limit, after);
        SearchRequest query = new SearchRequest(calls.common().datacenter(request), text, in, limit, after, options);
        return QueryMetaHeaders.onFailure(calls.call(PraetorMethods.SEARCH, query, request)
                .map(Search::toResponse)
                .otherwise(Search::toBadRequest));
    }

    /** Only the servers compile regular expressions, because that is too slow for an event loop. */
    private static Reply<Response> toBadRequest(Throwable cause) {
        return Reply.failed(
                ErrorCode.of(cause) == ErrorCode.INVALID_REQUEST
                        ? new HttpError(400, ErrorMessages.original(cause))
                        : cause);
    }

    private static List<String> kinds(String in) {
        return in.isEmpty() ? List.of() : List.of(in.split(",", -1));
    }

    private static int limit(String text) {
        try {
            return text.isEmpty() ? DEFAULT_LIMIT : Integer.parseInt(text);
        } catch (NumberFormatException noNumber) {
            throw new HttpError(400, "Invalid limit \"" + text + "\"");
        }
    }

    /** The servers validate this too, but their error would become a 500. */
    private static void check(String text, List<String> in, int limit, String after) {
        try {
            SearchQuery.of(text, in, limit, after);
        } catch (IllegalArgumentException e) {
            throw new HttpError(400, String.valueOf(e.getMessage()));
        }
    }

    private static Response toResponse(IndexedSearchResult response) {
        return Response.json(JsonWriter.encode(response.answer(), SearchResultCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(response.meta()));
    }
}
