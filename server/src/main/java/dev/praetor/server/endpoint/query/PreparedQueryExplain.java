package dev.praetor.server.endpoint.query;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExplainResponse;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;
import dev.praetor.server.watch.MetaSource;

/** Returns the query that a name resolves to, with its template rendered. */
public final class PreparedQueryExplain
        implements ServiceMethod<PreparedQueryExecuteRequest, PreparedQueryExplainResponse> {

    private final Consensus consensus;
    private final MetaSource meta;
    private final Resolution resolution;

    public PreparedQueryExplain(Consensus consensus, MetaSource meta, Resolution resolution) {
        this.consensus = consensus;
        this.meta = meta;
        this.resolution = resolution;
    }

    @Override
    public Reply<RpcResponse<PreparedQueryExplainResponse>> call(
            PreparedQueryExecuteRequest request, Permissions rights) {
        Reply<Void> confirmed = request.options().requireConsistent() ? consensus.readIndex() : Reply.done();
        return confirmed.map(_ -> Answers.own(explain(request, rights)));
    }

    private PreparedQueryExplainResponse explain(PreparedQueryExecuteRequest request, Permissions rights) {
        PreparedQuery query = resolution.resolve(
                consensus.snapshot(), request.queryIdOrName(), request.agent().segment());
        QueryAclFilter sight = new QueryAclFilter(rights.authorizer());
        if (!sight.mayRead(query)) {
            throw new RpcException("Permission denied");
        }
        return new PreparedQueryExplainResponse(sight.withoutToken(query), meta.meta(1));
    }
}
