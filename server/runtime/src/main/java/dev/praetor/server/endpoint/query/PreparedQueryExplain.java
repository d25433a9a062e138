package dev.praetor.server.endpoint.query;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExplainResponse;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.watch.MetaSource;

/** Returns the query that a name resolves to, with its template rendered. */
public record PreparedQueryExplain(Consensus consensus, MetaSource meta, QueryResolver resolver)
        implements ServiceMethod<PreparedQueryExecuteRequest, PreparedQueryExplainResponse> {

    @Override
    public Reply<RpcResponse<PreparedQueryExplainResponse>> call(
            PreparedQueryExecuteRequest request, Permissions permissions) {
        Reply<Void> confirmed = consensus.mustConfirm(request.options()) ? consensus.readIndex() : Reply.done();
        return confirmed.map(_ -> Responses.unshared(explain(request, permissions)));
    }

    private PreparedQueryExplainResponse explain(PreparedQueryExecuteRequest request, Permissions permissions) {
        PreparedQuery query = resolver.resolve(
                consensus.snapshot(), request.queryIdOrName(), request.agent().segment());
        QueryAclFilter aclFilter = new QueryAclFilter(permissions.authorizer());
        if (!aclFilter.mayRead(query)) {
            throw new RpcException(ErrorCode.PERMISSION_DENIED, "Permission denied");
        }
        return new PreparedQueryExplainResponse(aclFilter.withoutToken(query), meta.meta(1));
    }
}
