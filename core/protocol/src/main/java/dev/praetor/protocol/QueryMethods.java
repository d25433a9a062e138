package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.ACL;
import static dev.praetor.model.acl.rule.Resource.NODE;
import static dev.praetor.model.acl.rule.Resource.QUERY;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;
import static dev.praetor.protocol.PermissionRule.redact;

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

/** The prepared query RPC methods (wire-rpc.md section 5). */
public final class QueryMethods {

    /** Creates, updates or deletes a query and returns its ID. */
    public static final Method<PreparedQueryRequest, String> APPLY = new Method<>(
            "PreparedQuery.Apply",
            PermissionRules.of(check(QUERY, WRITE)),
            RateClass.WRITE,
            MethodMetrics.NONE.withTimer("prepared-query.apply"),
            Routing.write(),
            PreparedQueryRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Reads a query by ID. */
    public static final Method<PreparedQuerySpecificRequest, IndexedPreparedQueries> GET = new Method<>(
            "PreparedQuery.Get",
            PermissionRules.of(check(QUERY, READ), redact(ACL, WRITE)),
            RateClass.READ,
            Routing.read(),
            PreparedQuerySpecificRequestCodec.INSTANCE,
            IndexedPreparedQueriesCodec.INSTANCE);

    /** Lists all queries. */
    public static final Method<DCSpecificRequest, IndexedPreparedQueries> LIST = new Method<>(
            "PreparedQuery.List",
            PermissionRules.of(filter(QUERY), redact(ACL, WRITE)),
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedPreparedQueriesCodec.INSTANCE);

    /** Returns the query that a name resolves to, with its template rendered. */
    public static final Method<PreparedQueryExecuteRequest, PreparedQueryExplainResponse> EXPLAIN = new Method<>(
            "PreparedQuery.Explain",
            PermissionRules.of(check(QUERY, READ), redact(ACL, WRITE)),
            RateClass.READ,
            MethodMetrics.NONE.withTimer("prepared-query.explain"),
            Routing.read(),
            PreparedQueryExecuteRequestCodec.INSTANCE,
            PreparedQueryExplainResponseCodec.INSTANCE);

    /**
     * Executes a query, failing over to other datacenters if needed. If the query has its own token, the caller's
     * token is ignored.
     */
    public static final Method<PreparedQueryExecuteRequest, PreparedQueryExecuteResponse> EXECUTE = new Method<>(
            "PreparedQuery.Execute",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.READ,
            MethodMetrics.NONE.withTimer("prepared-query.execute"),
            Routing.<PreparedQueryExecuteRequest>read().resolvingOwnToken(),
            PreparedQueryExecuteRequestCodec.INSTANCE,
            PreparedQueryExecuteResponseCodec.INSTANCE);

    /** Executes another datacenter's query locally. */
    public static final Method<PreparedQueryExecuteRemoteRequest, PreparedQueryExecuteResponse> EXECUTE_REMOTE =
            new Method<>(
                    "PreparedQuery.ExecuteRemote",
                    PermissionRules.of(filter(NODE), filter(SERVICE)),
                    RateClass.READ,
                    Routing.<PreparedQueryExecuteRemoteRequest>read().resolvingOwnToken(),
                    PreparedQueryExecuteRemoteRequestCodec.INSTANCE,
                    PreparedQueryExecuteResponseCodec.INSTANCE);

    private QueryMethods() {}
}
