package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.cache.CacheRequest;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CachedReads;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.intention.IndexedIntentionMatches;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionCodec;
import dev.praetor.model.intention.IntentionMatchEntry;
import dev.praetor.model.intention.IntentionQueryMatch;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.intention.MatchLimits;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.IntentionMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /v1/connect/intentions/match?by=&name=}: the intentions that match each named service (http-api.md row
 * 128).
 */
record MatchRead(Api api) implements Handler {

    /** The key of a cached encoding: the names as the request spelled them. */
    private record EncodingKey(List<String> names) {}

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        common.rejectEnterprise(request);
        String type = type(request.parameters().all("by"));
        List<String> names = request.parameters().all("name");
        if (names.isEmpty()) {
            throw new HttpError(500, "required query parameter 'name' not set");
        }
        String violation = MatchLimits.violation(names);
        if (!violation.isEmpty()) {
            throw new HttpError(400, violation);
        }
        IntentionQueryMatch match = new IntentionQueryMatch(
                type, names.stream().map(MatchRead::service).toList(), false);
        String datacenter = common.datacenter(request);
        CacheRequest<IntentionQueryRequest, IndexedIntentionMatches> cacheRequest = CacheRequest.refreshed(
                IntentionMethods.MATCH,
                queryOptions -> new IntentionQueryRequest(datacenter, "", match, null, null, queryOptions),
                matches -> matches.meta().index(),
                "");
        return QueryMetaHeaders.onFailure(CachedReads.serve(
                api, cacheRequest, options, common.caller(request), response -> response(response, names, options)));
    }

    private static String type(List<String> by) {
        if (by.size() != 1) {
            throw new HttpError(500, "required query parameter 'by' not set");
        }
        String type = by.getFirst();
        if (!type.equals(IntentionQueryMatch.SOURCE) && !type.equals(IntentionQueryMatch.DESTINATION)) {
            throw new HttpError(500, "'by' parameter must be one of 'source' or 'destination'");
        }
        return type;
    }

    private static IntentionMatchEntry service(String name) {
        NamedService service = NamedService.of("name", name, false);
        return new IntentionMatchEntry(service.partition(), service.namespace(), service.name());
    }

    private static Response response(
            RpcResponse<IndexedIntentionMatches> response, List<String> names, QueryOptions options) {
        List<@Nullable List<Intention>> matches = response.value().matches();
        if (matches == null || matches.size() != names.size()) {
            throw new HttpError(500, "internal error: match response count didn't match input count");
        }
        return Response.json(response.encodings(), new EncodingKey(names), out -> write(out, names, matches))
                .with(QueryMetaHeaders.headers(response.value().meta(), options));
    }

    private static void write(JsonWriter out, List<String> names, List<@Nullable List<Intention>> matches) {
        Map<String, List<Intention>> byName = new HashMap<>();
        for (int position = 0; position < names.size(); position++) {
            byName.put(names.get(position), matches.get(position));
        }
        out.map(byName, Codecs.list(IntentionCodec.INSTANCE));
    }
}
