package dev.praetor.server.route;

import dev.praetor.model.feature.Feature;
import dev.praetor.model.query.IndexedPreparedQueries;
import dev.praetor.model.query.IndexedPreparedQueriesCodec;
import dev.praetor.model.query.PreparedQueryExecuteRemoteRequest;
import dev.praetor.model.query.PreparedQueryExecuteRemoteRequestCodec;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExecuteRequestCodec;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.query.PreparedQueryExecuteResponseCodec;
import dev.praetor.model.query.PreparedQueryExplainResponse;
import dev.praetor.model.query.PreparedQueryExplainResponseCodec;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.query.PreparedQueryRequestCodec;
import dev.praetor.model.query.PreparedQuerySpecificRequest;
import dev.praetor.model.query.PreparedQuerySpecificRequestCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/** The prepared query RPC methods (wire-rpc.md section 5). */
public final class QueryMethods {

    /** Creates, updates or deletes a query and returns its ID. */
    public static final Method<PreparedQueryRequest, String> APPLY = new Method<>(
            "PreparedQuery.Apply",
            Feature.BASELINE,
            RateClass.WRITE,
            Routing.write(),
            PreparedQueryRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Reads a query by ID. */
    public static final Method<PreparedQuerySpecificRequest, IndexedPreparedQueries> GET = new Method<>(
            "PreparedQuery.Get",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            PreparedQuerySpecificRequestCodec.INSTANCE,
            IndexedPreparedQueriesCodec.INSTANCE);

    /** Lists all queries. */
    public static final Method<DCSpecificRequest, IndexedPreparedQueries> LIST = new Method<>(
            "PreparedQuery.List",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedPreparedQueriesCodec.INSTANCE);

    /** Returns the query that a name resolves to, with its template rendered. */
    public static final Method<PreparedQueryExecuteRequest, PreparedQueryExplainResponse> EXPLAIN = new Method<>(
            "PreparedQuery.Explain",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            PreparedQueryExecuteRequestCodec.INSTANCE,
            PreparedQueryExplainResponseCodec.INSTANCE);

    /** Executes a query, failing over to other datacenters if needed. */
    public static final Method<PreparedQueryExecuteRequest, PreparedQueryExecuteResponse> EXECUTE = new Method<>(
            "PreparedQuery.Execute",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            PreparedQueryExecuteRequestCodec.INSTANCE,
            PreparedQueryExecuteResponseCodec.INSTANCE);

    /** Executes another datacenter's query locally. */
    public static final Method<PreparedQueryExecuteRemoteRequest, PreparedQueryExecuteResponse> EXECUTE_REMOTE =
            new Method<>(
                    "PreparedQuery.ExecuteRemote",
                    Feature.BASELINE,
                    RateClass.READ,
                    Routing.read(),
                    PreparedQueryExecuteRemoteRequestCodec.INSTANCE,
                    PreparedQueryExecuteResponseCodec.INSTANCE);

    static final List<Method<?, ?>> ALL = List.of(APPLY, GET, LIST, EXPLAIN, EXECUTE, EXECUTE_REMOTE);

    private QueryMethods() {}
}
