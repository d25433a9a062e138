package dev.praetor.server.route;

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

/** The methods about prepared queries, one constant each (wire-rpc.md section 5). */
public final class QueryMethods {

    /** Creates, replaces or deletes a query; answers its ID. */
    public static final Method<PreparedQueryRequest, String> APPLY = new Method<>(
            "PreparedQuery.Apply", RateClass.WRITE, Routing.write(), PreparedQueryRequestCodec.INSTANCE, Codecs.STRING);

    /** One query by its ID. */
    public static final Method<PreparedQuerySpecificRequest, IndexedPreparedQueries> GET = new Method<>(
            "PreparedQuery.Get",
            RateClass.READ,
            Routing.read(),
            PreparedQuerySpecificRequestCodec.INSTANCE,
            IndexedPreparedQueriesCodec.INSTANCE);

    /** All queries. */
    public static final Method<DCSpecificRequest, IndexedPreparedQueries> LIST = new Method<>(
            "PreparedQuery.List",
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedPreparedQueriesCodec.INSTANCE);

    /** The query that a name leads to, its template filled in. */
    public static final Method<PreparedQueryExecuteRequest, PreparedQueryExplainResponse> EXPLAIN = new Method<>(
            "PreparedQuery.Explain",
            RateClass.READ,
            Routing.read(),
            PreparedQueryExecuteRequestCodec.INSTANCE,
            PreparedQueryExplainResponseCodec.INSTANCE);

    /** The instances that a query finds, here or elsewhere. */
    public static final Method<PreparedQueryExecuteRequest, PreparedQueryExecuteResponse> EXECUTE = new Method<>(
            "PreparedQuery.Execute",
            RateClass.READ,
            Routing.read(),
            PreparedQueryExecuteRequestCodec.INSTANCE,
            PreparedQueryExecuteResponseCodec.INSTANCE);

    /** The instances that a query of another datacenter finds here. */
    public static final Method<PreparedQueryExecuteRemoteRequest, PreparedQueryExecuteResponse> EXECUTE_REMOTE =
            new Method<>(
                    "PreparedQuery.ExecuteRemote",
                    RateClass.READ,
                    Routing.read(),
                    PreparedQueryExecuteRemoteRequestCodec.INSTANCE,
                    PreparedQueryExecuteResponseCodec.INSTANCE);

    static final List<Method<?, ?>> ALL = List.of(APPLY, GET, LIST, EXPLAIN, EXECUTE, EXECUTE_REMOTE);

    private QueryMethods() {}
}
