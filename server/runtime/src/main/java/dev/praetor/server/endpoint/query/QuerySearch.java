package dev.praetor.server.endpoint.query;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.query.ServiceQuery;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.GuardedCalls;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.mesh.TerminatingGateways;
import dev.praetor.state.table.Scope;
import java.util.List;

/** Finds a query's instances in the local catalog. Executions of the same search share the result. Thread-safe. */
public final class QuerySearch {

    private static final QueryOptions NON_BLOCKING = new QueryOptionsBuilder().build();

    private final Watches watches;
    private final GuardedCalls guard;
    private final String datacenter;
    private final PreparedQueryCache<QueryInstanceFilter> filters =
            new PreparedQueryCache<>(query -> QueryInstanceFilter.of(query.service()));

    /**
     * @param guard resolves a query's token, or else the caller's
     * @param datacenter the local datacenter
     */
    public QuerySearch(Watches watches, GuardedCalls guard, String datacenter) {
        this.watches = watches;
        this.guard = guard;
        this.datacenter = datacenter;
    }

    /**
     * Returns the query's local or imported instances in no particular order, with encodings shared across executions.
     * Throws like {@link GuardedCalls#call}. The router retries a stale read only if that exception is thrown, and not
     * returned in a failed reply.
     *
     * @param connect whether to return mesh endpoints regardless of the query's own setting
     * @param callerToken the token to use unless the query has its own
     */
    Reply<RpcResponse<PreparedQueryExecuteResponse>> run(PreparedQuery query, boolean connect, String callerToken) {
        String token = query.token().isEmpty() ? callerToken : query.token();
        return guard.call((_, permissions) -> read(query, connect, permissions), query, token);
    }

    private Reply<RpcResponse<PreparedQueryExecuteResponse>> read(
            PreparedQuery query, boolean connect, Permissions permissions) {
        ServiceQuery service = query.service();
        Read<List<CheckServiceNode>, List<CheckServiceNode>, PreparedQueryExecuteResponse> read = Read.listing(
                TerminatingGateways.health(
                        Scope.ofPeer(service.peer()), service.service(), connect || service.connect()),
                filters.of(query),
                (nodes, meta) -> new PreparedQueryExecuteResponse(
                        service.service(),
                        nodes,
                        query.dns(),
                        service.peer().isEmpty() ? datacenter : "",
                        service.peer(),
                        0,
                        meta().filteredByAcls(meta.resultsFilteredByAcls())));
        return watches.read(read.withAclFilter(permissions, AclFilters.HEALTHY_INSTANCES), NON_BLOCKING);
    }

    /** Executions cannot block, so the index is a constant. */
    private QueryMeta meta() {
        return watches.metaSource().meta(1);
    }
}
