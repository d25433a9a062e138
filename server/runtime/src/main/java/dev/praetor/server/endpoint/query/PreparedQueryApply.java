package dev.praetor.server.endpoint.query;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.PreparedQueryCodec;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.precondition.Fact;
import dev.praetor.state.precondition.Precondition;
import dev.praetor.state.query.FindPreparedQuery;
import dev.praetor.state.query.QueryTables;
import java.util.List;
import java.util.function.Supplier;

/**
 * Creates, updates or deletes a prepared query, identified by ID or name. New IDs are generated here, so that the log
 * carries them.
 *
 * @param newId generates random UUIDs
 */
public record PreparedQueryApply(Proposals proposals, Supplier<String> newId)
        implements ServiceMethod<PreparedQueryRequest, String> {

    private static final String APPLY_FAILED = "raft apply failed: ";

    @Override
    public Reply<RpcResponse<String>> call(PreparedQueryRequest request, Permissions permissions) {
        PreparedQuery submitted = request.query() == null ? PreparedQueryCodec.ZERO : request.query();
        boolean isCreate = request.op().equals(PreparedQueryRequest.CREATE);
        if (isCreate && !submitted.id().isEmpty()) {
            throw new RpcException("ID must be empty when creating a new prepared query");
        }
        String id = isCreate ? unusedId() : QueryIds.resolve(proposals.state(), submitted.id());
        PreparedQuery query = PreparedQueryBuilder.from(submitted).id(id).build();
        requireWrite(query, permissions);
        if (!isCreate) {
            requireWrite(requireExisting(query.id()), permissions);
        }
        switch (request.op()) {
            case PreparedQueryRequest.CREATE, PreparedQueryRequest.UPDATE -> {
                QueryRules.check(query);
                QueryRules.checkTemplate(query, APPLY_FAILED);
            }
            case PreparedQueryRequest.DELETE -> {}
            default -> throw new RpcException("Unknown prepared query operation: " + request.op());
        }
        PreparedQueryRequest command =
                new PreparedQueryRequest(request.datacenter(), request.op(), query, Responses.NO_TOKEN);
        return proposals.holding(unchanged(id), request, held -> {
            if (!isCreate) {
                requireWrite(requireExisting(id), permissions);
            }
            return held.propose(MessageType.PREPARED_QUERY, command, APPLY_FAILED)
                    .map(_ -> Responses.unshared(id));
        });
    }

    /** A query is also deleted when its session ends. */
    private static Precondition unchanged(String id) {
        Fact query = Fact.row(QueryTables.QUERIES, id);
        return new Precondition(
                state -> {
                    PreparedQuery stored = FindPreparedQuery.byId(state, id);
                    return stored == null || stored.session().isEmpty()
                            ? List.of(query)
                            : List.of(query, Fact.SESSIONS);
                },
                List.of(query));
    }

    /** An unnamed query is protected only by its random ID. */
    private static void requireWrite(PreparedQuery query, Permissions permissions) {
        if (query.isNamed()) {
            permissions.require(Resource.QUERY, Access.WRITE, query.name());
        }
    }

    private PreparedQuery requireExisting(String id) {
        PreparedQuery stored;
        try {
            stored = QueryIds.find(proposals.state(), id);
        } catch (RpcException malformed) {
            throw new RpcException("Prepared Query lookup failed: " + malformed.getMessage());
        }
        if (stored == null) {
            throw new RpcException("Cannot modify non-existent prepared query: '" + id + "'");
        }
        return stored;
    }

    private String unusedId() {
        String id = newId.get();
        while (FindPreparedQuery.byId(proposals.state(), id) != null) {
            id = newId.get();
        }
        return id;
    }
}
