package dev.praetor.server.endpoint.query;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.query.PreparedQueryExecuteRemoteRequest;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.query.PreparedQueryExecuteResponseBuilder;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;

/** Executes a query that failed over from another datacenter. It does not fail over again. */
public record PreparedQueryExecuteRemote(Consensus consensus, QuerySearch search, QueryOrder order)
        implements ServiceMethod<PreparedQueryExecuteRemoteRequest, PreparedQueryExecuteResponse> {

    @Override
    public Reply<RpcResponse<PreparedQueryExecuteResponse>> call(
            PreparedQueryExecuteRemoteRequest request, Permissions unused) {
        return consensus.mustConfirm(request.options())
                ? consensus.readIndex().then(_ -> execute(request))
                : execute(request);
    }

    private Reply<RpcResponse<PreparedQueryExecuteResponse>> execute(PreparedQueryExecuteRemoteRequest request) {
        return search.run(request.query(), request.connect(), request.options().token())
                .map(found -> Responses.unshared(PreparedQueryExecuteResponseBuilder.from(found.value())
                        .nodes(order.shuffled(found.value().nodes(), request.limit()))
                        .build()));
    }
}
