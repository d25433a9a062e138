package dev.praetor.server.endpoint.query;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.PreparedQueryCodec;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;
import dev.praetor.state.command.MessageType;
import dev.praetor.state.query.FindPreparedQuery;
import java.util.function.Supplier;

/**
 * Creates, updates or deletes a prepared query, identified by ID or name. New IDs are generated here, so that the log
 * carries them.
 */
public final class PreparedQueryApply implements ServiceMethod<PreparedQueryRequest, String> {

    private static final String APPLY_FAILED = "raft apply failed: ";

    private final Proposals proposals;
    private final Supplier<String> newId;

    /**
     * @param newId generates random UUIDs
     */
    public PreparedQueryApply(Proposals proposals, Supplier<String> newId) {
        this.proposals = proposals;
        this.newId = newId;
    }

    @Override
    public Reply<RpcResponse<String>> call(PreparedQueryRequest request, Permissions rights) {
        PreparedQuery given = request.query() == null ? PreparedQueryCodec.ZERO : request.query();
        boolean creates = request.op().equals(PreparedQueryRequest.CREATE);
        if (creates && !given.id().isEmpty()) {
            throw new RpcException("ID must be empty when creating a new prepared query");
        }
        String id = creates ? unusedId() : QueryIds.resolve(proposals.state(), given.id());
        PreparedQuery query = PreparedQueryBuilder.from(given).id(id).build();
        requireWrite(query, rights);
        if (!creates) {
            requireWrite(present(query.id()), rights);
        }
        switch (request.op()) {
            case PreparedQueryRequest.CREATE, PreparedQueryRequest.UPDATE -> {
                QueryRules.check(query);
                QueryRules.checkTemplate(query, APPLY_FAILED);
            }
            case PreparedQueryRequest.DELETE -> {}
            default -> throw new RpcException("Unknown prepared query operation: " + request.op());
        }
        PreparedQueryRequest logged =
                new PreparedQueryRequest(request.datacenter(), request.op(), query, Answers.NO_TOKEN);
        return proposals
                .propose(MessageType.PREPARED_QUERY, logged, APPLY_FAILED)
                .map(applied -> Answers.own(query.id()));
    }

    /** An unnamed query is protected only by its random ID. */
    private static void requireWrite(PreparedQuery query, Permissions rights) {
        if (query.isNamed()) {
            rights.require(Resource.QUERY, Access.WRITE, query.name());
        }
    }

    private PreparedQuery present(String id) {
        PreparedQuery present;
        try {
            present = QueryIds.find(proposals.state(), id);
        } catch (RpcException malformed) {
            throw new RpcException("Prepared Query lookup failed: " + malformed.getMessage());
        }
        if (present == null) {
            throw new RpcException("Cannot modify non-existent prepared query: '" + id + "'");
        }
        return present;
    }

    private String unusedId() {
        String id = newId.get();
        while (FindPreparedQuery.byId(proposals.state(), id) != null) {
            id = newId.get();
        }
        return id;
    }
}
