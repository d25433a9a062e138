package dev.praetor.server.endpoint.query;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.query.PreparedQueryExecuteResponseBuilder;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.StateSnapshot;

/**
 * Executes a prepared query locally, and fails over if it finds nothing. Randomly ordered responses share the encoded
 * instances, and each is shuffled again when it is written.
 */
public record PreparedQueryExecute(
        Consensus consensus, QueryResolver resolver, QuerySearch search, QueryOrder order, Failover failover)
        implements ServiceMethod<PreparedQueryExecuteRequest, PreparedQueryExecuteResponse> {

    @Override
    public Reply<RpcResponse<PreparedQueryExecuteResponse>> call(
            PreparedQueryExecuteRequest request, Permissions unused) {
        return consensus.mustConfirm(request.options())
                ? consensus.readIndex().then(_ -> execute(request))
                : execute(request);
    }

    private Reply<RpcResponse<PreparedQueryExecuteResponse>> execute(PreparedQueryExecuteRequest request) {
        StateSnapshot state = consensus.snapshot();
        PreparedQuery query =
                resolver.resolve(state, request.queryIdOrName(), request.agent().segment());
        return search.run(query, request.connect(), request.options().token()).then(response -> {
            PreparedQueryExecuteResponse found = response.value();
            String near = order.near(query, request, state);
            PreparedQueryExecuteResponse local = PreparedQueryExecuteResponseBuilder.from(found)
                    .nodes(order.ordered(found.nodes(), near, request.limit()))
                    .build();
            if (Failover.hasInstances(local)) {
                boolean randomOrder = near.isEmpty() && request.limit() <= 0;
                return Reply.of(new RpcResponse<>(local, randomOrder ? response.encodings() : Encodings.NONE));
            }
            return failover.run(query, request, local).map(Responses::unshared);
        });
    }
}
