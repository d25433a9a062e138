package dev.praetor.server.endpoint.query;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.query.PreparedQueryExecuteResponseBuilder;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.route.Encodings;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;
import dev.praetor.state.StateSnapshot;

/**
 * Executes a prepared query locally, and fails over if it finds nothing. Randomly ordered responses share the encoded
 * instances, and each is shuffled again when it is written.
 */
public final class PreparedQueryExecute
        implements ServiceMethod<PreparedQueryExecuteRequest, PreparedQueryExecuteResponse> {

    private final Consensus consensus;
    private final Resolution resolution;
    private final QuerySearch search;
    private final QueryOrder order;
    private final Failover failover;

    public PreparedQueryExecute(
            Consensus consensus, Resolution resolution, QuerySearch search, QueryOrder order, Failover failover) {
        this.consensus = consensus;
        this.resolution = resolution;
        this.search = search;
        this.order = order;
        this.failover = failover;
    }

    @Override
    public Reply<RpcResponse<PreparedQueryExecuteResponse>> call(
            PreparedQueryExecuteRequest request, Permissions rights) {
        Reply<Void> confirmed = request.options().requireConsistent() ? consensus.readIndex() : Reply.done();
        return confirmed.then(_ -> execute(request, rights));
    }

    private Reply<RpcResponse<PreparedQueryExecuteResponse>> execute(
            PreparedQueryExecuteRequest request, Permissions rights) {
        StateSnapshot state = consensus.snapshot();
        PreparedQuery query = resolution.resolve(
                state, request.queryIdOrName(), request.agent().segment());
        return search.run(query, request.connect(), rights).then(answer -> {
            PreparedQueryExecuteResponse found = answer.value();
            String near = order.near(query, request, state);
            PreparedQueryExecuteResponse here = PreparedQueryExecuteResponseBuilder.from(found)
                    .nodes(order.ordered(found.nodes(), near, request.limit()))
                    .build();
            if (Failover.hasInstances(here)) {
                boolean byChance = near.isEmpty() && request.limit() <= 0;
                return Reply.of(new RpcResponse<>(here, byChance ? answer.encodings() : Encodings.NONE));
            }
            return failover.run(query, request, rights, here).map(Answers::own);
        });
    }
}
