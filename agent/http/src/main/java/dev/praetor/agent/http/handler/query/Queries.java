package dev.praetor.agent.http.handler.query;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.go.GoNumbers;
import dev.praetor.base.go.GoParseException;
import dev.praetor.model.query.IndexedPreparedQueries;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryCodec;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QuerySource;
import dev.praetor.protocol.RpcResponse;
import java.util.List;

/** Helpers shared by the prepared query endpoints. */
final class Queries {
    private enum EncodingKey {
        QUERIES
    }

    private Queries() {}

    static Response response(RpcResponse<IndexedPreparedQueries> response, QueryOptions options) {
        List<PreparedQuery> queries = response.value().queries();
        return Response.json(
                        response.encodings(),
                        EncodingKey.QUERIES,
                        out -> JsonLists.write(out, queries, PreparedQueryCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(response.value().meta(), options));
    }

    /**
     * Builds the RPC request that executes or explains a query.
     *
     * @param suffix the path suffix after the ID or name
     */
    static PreparedQueryExecuteRequest executeRequest(
            Api api, CommonParameters common, Request request, String suffix, QueryOptions options) {
        String argument = request.argumentText();
        return new PreparedQueryExecuteRequest(
                common.datacenter(request),
                argument.endsWith(suffix) ? argument.substring(0, argument.length() - suffix.length()) : argument,
                limit(request),
                false,
                QueryOrigin.source(api, common, request),
                new QuerySource(api.datacenter(), "", api.nodeName(), "", false, ""),
                options);
    }

    private static int limit(Request request) {
        String limit = request.parameters().text("limit");
        if (limit.isEmpty()) {
            return 0;
        }
        try {
            return Math.clamp(GoNumbers.atoi(limit), Integer.MIN_VALUE, Integer.MAX_VALUE);
        } catch (GoParseException malformed) {
            throw new HttpError(500, "Bad limit: " + malformed.getMessage());
        }
    }

    /** Adds the requested consistency level, which these responses also report in their bodies. */
    static QueryMeta withConsistency(QueryMeta meta, QueryOptions options) {
        String level = options.allowStale() ? "stale" : "leader";
        return new QueryMeta(
                meta.index(),
                meta.lastContact(),
                meta.knownLeader(),
                options.requireConsistent() ? "consistent" : level,
                meta.notModified(),
                meta.backend(),
                meta.resultsFilteredByAcls());
    }
}
