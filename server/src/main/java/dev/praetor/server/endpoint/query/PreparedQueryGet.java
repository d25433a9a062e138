package dev.praetor.server.endpoint.query;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.query.IndexedPreparedQueries;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQuerySpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.query.GetPreparedQuery;
import java.util.List;

/** Reads one prepared query by ID or name. Anyone who knows the ID of an unnamed query can read it. */
public final class PreparedQueryGet implements ServiceMethod<PreparedQuerySpecificRequest, IndexedPreparedQueries> {

    private final Watches watches;
    private final Proposals proposals;

    public PreparedQueryGet(Watches watches, Proposals proposals) {
        this.watches = watches;
        this.proposals = proposals;
    }

    @Override
    public Reply<RpcResponse<IndexedPreparedQueries>> call(PreparedQuerySpecificRequest request, Permissions rights) {
        String id = QueryIds.resolve(proposals.state(), request.queryId());
        boolean exists = QueryIds.find(proposals.state(), id) != null;
        Read<PreparedQuery, PreparedQuery, IndexedPreparedQueries> read = Read.row(
                new GetPreparedQuery(id),
                (query, meta) -> new IndexedPreparedQueries(query == null ? null : List.of(query), meta));
        return watches.read(read.allowedBy(rights), exists ? request.options() : atOnce(request.options()))
                .map(answer -> Answers.own(seen(answer.value(), rights)));
    }

    /** A request for a missing query does not block. */
    private static QueryOptions atOnce(QueryOptions options) {
        return QueryOptionsBuilder.from(options).minQueryIndex(0).build();
    }

    private static IndexedPreparedQueries seen(IndexedPreparedQueries found, Permissions rights) {
        if (found.queries() == null) {
            throw new RpcException(Resolution.NOT_FOUND);
        }
        PreparedQuery query = found.queries().getFirst();
        QueryAclFilter sight = new QueryAclFilter(rights.authorizer());
        if (query.isNamed() && !sight.mayRead(query)) {
            throw new RpcException("Permission denied");
        }
        return new IndexedPreparedQueries(List.of(sight.withoutToken(query)), found.meta());
    }
}
