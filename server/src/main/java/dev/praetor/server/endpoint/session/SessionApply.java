package dev.praetor.server.endpoint.session;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.request.SessionRequest;
import dev.praetor.model.session.Session;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;
import dev.praetor.state.command.MessageType;
import dev.praetor.state.session.GetSession;
import java.time.Duration;
import java.util.function.Supplier;

/** Creates or destroys a session. New IDs are generated here, so that the log carries them. */
public final class SessionApply implements ServiceMethod<SessionRequest, String> {

    private static final String CREATE = "create";
    private static final String DESTROY = "destroy";
    private static final String PREFIX = "apply failed: ";

    private final Consensus consensus;
    private final Proposals proposals;
    private final SessionExpiry expiry;
    private final Supplier<String> newId;
    private final Duration shortestTtl;

    /**
     * @param newId generates random UUIDs
     * @param shortestTtl {@code session_ttl_min}, 10 s by default
     */
    public SessionApply(
            Consensus consensus,
            Proposals proposals,
            SessionExpiry expiry,
            Supplier<String> newId,
            Duration shortestTtl) {
        this.consensus = consensus;
        this.proposals = proposals;
        this.expiry = expiry;
        this.newId = newId;
        this.shortestTtl = shortestTtl;
    }

    @Override
    public Reply<RpcResponse<String>> call(SessionRequest request, Permissions rights) {
        return switch (request.op()) {
            case CREATE -> create(request, rights);
            case DESTROY -> destroy(request, rights);
            default -> throw new RpcException("Invalid session operation \"" + request.op() + "\"");
        };
    }

    private Reply<RpcResponse<String>> create(SessionRequest request, Permissions rights) {
        Session asked = request.session();
        if (asked.node().isEmpty()) {
            throw new RpcException("Must provide Node");
        }
        new StoredPermissions(rights, consensus.snapshot()).requireOnNode(Resource.SESSION, Access.WRITE, asked.node());
        String behavior = SessionRules.behavior(asked.behavior());
        SessionRules.requireValidTtl(asked.ttl(), shortestTtl);
        Session session = new Session(
                unusedId(),
                asked.name(),
                asked.node(),
                asked.lockDelay(),
                behavior,
                asked.ttl(),
                asked.nodeChecks(),
                asked.serviceChecks(),
                asked.checks(),
                asked.raftIndex());
        return propose(request, session).map(applied -> {
            expiry.renew(session);
            return Answers.own(session.id());
        });
    }

    private Reply<RpcResponse<String>> destroy(SessionRequest request, Permissions rights) {
        String id = request.session().id();
        if (id.isEmpty()) {
            throw new RpcException("Must provide ID");
        }
        Session present = new GetSession(id).run(consensus.snapshot()).value();
        if (present != null) {
            rights.require(Resource.SESSION, Access.WRITE, present.node());
        }
        return propose(request, request.session()).map(applied -> {
            expiry.forget(id);
            return Answers.own("");
        });
    }

    private Reply<Submission.Applied> propose(SessionRequest request, Session session) {
        SessionRequest logged = new SessionRequest(request.datacenter(), request.op(), session, Answers.NO_TOKEN);
        return proposals.propose(MessageType.SESSION, logged, PREFIX);
    }

    private String unusedId() {
        String id = newId.get();
        while (new GetSession(id).run(consensus.snapshot()).value() != null) {
            id = newId.get();
        }
        return id;
    }
}
