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
import dev.praetor.protocol.auth.TokenResolver;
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
    private final TokenResolver tokens;
    private final String datacenter;
    private final PreparedQueryCache<QueryInstanceFilter> filters =
            new PreparedQueryCache<>(query -> QueryInstanceFilter.of(query.service()));

    /**
     * @param tokens resolves the tokens stored in queries
     * @param datacenter the local datacenter
     */
    public QuerySearch(Watches watches, TokenResolver tokens, String datacenter) {
        this.watches = watches;
        this.tokens = tokens;
        this.datacenter = datacenter;
    }

    /**
     * Returns the query's local or imported instances in no particular order, with encodings shared across executions.
     *
     * @param connect whether to return mesh endpoints regardless of the query's own setting
     * @param caller the permissions to use unless the query has a token
     */
    Reply<RpcResponse<PreparedQueryExecuteResponse>> run(PreparedQuery query, boolean connect, Permissions caller) {
        ServiceQuery service = query.service();

        Permissions permissions = query.token().isEmpty() ? caller : tokens.of(query.token());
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
