package dev.praetor.server.endpoint.query;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.query.IndexedPreparedQueries;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQuerySpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.query.GetPreparedQuery;
import java.util.List;

/** Reads one prepared query by ID or name. Anyone who knows the ID of an unnamed query can read it. */
public record PreparedQueryGet(Watches watches, Proposals proposals)
        implements ServiceMethod<PreparedQuerySpecificRequest, IndexedPreparedQueries> {

    @Override
    public Reply<RpcResponse<IndexedPreparedQueries>> call(
            PreparedQuerySpecificRequest request, Permissions permissions) {
        String id = QueryIds.resolve(proposals.state(), request.queryId());
        boolean exists = QueryIds.find(proposals.state(), id) != null;
        Read<PreparedQuery, PreparedQuery, IndexedPreparedQueries> read = Read.row(
                new GetPreparedQuery(id),
                (query, meta) -> new IndexedPreparedQueries(query == null ? null : List.of(query), meta));
        return watches.read(
                        read.authorizedFor(permissions), exists ? request.options() : nonBlocking(request.options()))
                .map(response -> Responses.unshared(requireVisible(response.value(), permissions)));
    }

    /** A request for a missing query does not block. */
    private static QueryOptions nonBlocking(QueryOptions options) {
        return QueryOptionsBuilder.from(options).minQueryIndex(0).build();
    }

    private static IndexedPreparedQueries requireVisible(IndexedPreparedQueries found, Permissions permissions) {
        if (found.queries() == null) {
            throw new RpcException(ErrorCode.QUERY_NOT_FOUND, QueryResolver.NOT_FOUND);
        }
        PreparedQuery query = found.queries().getFirst();
        QueryAclFilter aclFilter = new QueryAclFilter(permissions.authorizer());
        if (query.isNamed() && !aclFilter.mayRead(query)) {
            throw new RpcException(ErrorCode.PERMISSION_DENIED, "Permission denied");
        }
        return new IndexedPreparedQueries(List.of(aclFilter.withoutToken(query)), found.meta());
    }
}
