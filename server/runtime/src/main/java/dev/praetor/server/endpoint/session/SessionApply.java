package dev.praetor.server.endpoint.session;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.session.Session;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.SessionRules;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.TicketedWrite;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.precondition.CatalogFacts;
import dev.praetor.state.precondition.Fact;
import dev.praetor.state.precondition.Precondition;
import dev.praetor.state.session.GetSession;
import dev.praetor.state.table.Names;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates or destroys a session. New IDs are generated here, so that the log carries them.
 *
 * @param newId generates random UUIDs
 * @param minTtl {@code session_ttl_min}, 10 s by default
 */
public record SessionApply(
        Consensus consensus, Proposals proposals, SessionExpiry expiry, Supplier<String> newId, Duration minTtl)
        implements TicketedWrite<SessionRequest, String> {

    private static final String CREATE = "create";
    private static final String DESTROY = "destroy";
    private static final String ERROR_PREFIX = "apply failed: ";

    @Override
    public Reply<RpcResponse<String>> call(SessionRequest request, Permissions permissions) {
        return switch (request.op()) {
            case CREATE -> create(request, permissions);
            case DESTROY -> destroy(request, permissions);
            default -> throw new RpcException("Invalid session operation \"" + request.op() + "\"");
        };
    }

    @Override
    public String responseTo(@Nullable Object result, Permissions permissions) {
        return result instanceof String id ? id : "";
    }

    @Override
    public String errorPrefix() {
        return ERROR_PREFIX;
    }

    private Reply<RpcResponse<String>> create(SessionRequest request, Permissions permissions) {
        Session requested = request.session();
        if (requested.node().isEmpty()) {
            throw new RpcException("Must provide Node");
        }
        requireNode(permissions, requested);
        String behavior = SessionRules.behavior(requested.behavior());
        SessionRules.requireValidTtl(requested.ttl(), minTtl);
        Session session = new Session(
                unusedId(),
                requested.name(),
                requested.node(),
                requested.lockDelay(),
                behavior,
                requested.ttl(),
                requested.nodeChecks(),
                requested.serviceChecks(),
                requested.checks(),
                requested.raftIndex());
        Reply<Submission.Applied> created = permissions.authorizer().allowsAll(Resource.SESSION, Access.WRITE)
                ? propose(proposals.by(permissions), request, session)
                : proposals.holding(
                        new Precondition(state -> CatalogFacts.ofNode(state, session.node()), List.of(Fact.SESSIONS)),
                        request,
                        held -> {
                            requireNode(permissions, session);
                            return propose(held.by(permissions), request, session);
                        });
        return created.map(_ -> Responses.unshared(session.id()));
    }

    private Reply<RpcResponse<String>> destroy(SessionRequest request, Permissions permissions) {
        String id = Names.lower(request.session().id());
        if (id.isEmpty()) {
            throw new RpcException("Must provide ID");
        }
        // Anyone may destroy a missing session, so that must not reach the log. Only a confirmed leader can tell.
        Reply<Void> current = GetSession.find(consensus.snapshot(), id) == null ? consensus.readIndex() : Reply.done();
        return current.then(_ -> destroyIfPresent(id, request, permissions));
    }

    private Reply<RpcResponse<String>> destroyIfPresent(String id, SessionRequest request, Permissions permissions) {
        Session existing = GetSession.find(consensus.snapshot(), id);
        if (existing == null) {
            return Reply.of(Responses.unshared(""));
        }
        permissions.require(Resource.SESSION, Access.WRITE, existing.node());
        Session target = SessionBuilder.from(request.session()).id(id).build();
        return propose(proposals.by(permissions), request, target).map(applied -> {
            expiry.forget(id);
            return Responses.unshared("");
        });
    }

    private void requireNode(Permissions permissions, Session session) {
        new StoredPermissions(permissions, consensus.snapshot())
                .requireOnNode(Resource.SESSION, Access.WRITE, session.node());
    }

    private static Reply<Submission.Applied> propose(Proposals proposals, SessionRequest request, Session session) {
        SessionRequest command = new SessionRequest(request.datacenter(), request.op(), session, Responses.NO_TOKEN);
        return proposals.propose(MessageType.SESSION, command, ERROR_PREFIX);
    }

    private String unusedId() {
        String id = newId.get();
        while (new GetSession(id).run(consensus.snapshot()).value() != null) {
            id = newId.get();
        }
        return id;
    }
}
