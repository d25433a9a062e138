package dev.praetor.server.endpoint.session;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.SessionSpecificRequest;
import dev.praetor.model.session.IndexedSessions;
import dev.praetor.model.session.Session;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.RecentLeadership;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.Indexed;
import dev.praetor.state.session.GetSession;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Resets a session's TTL on the leader. Writes nothing, so no index changes (semantics.md 3.2, 3.5). */
public record SessionRenew(Consensus consensus, SessionExpiry expiry, RecentLeadership leadership)
        implements ServiceMethod<SessionSpecificRequest, IndexedSessions> {

    @Override
    public Reply<RpcResponse<IndexedSessions>> call(SessionSpecificRequest request, Permissions permissions) {
        Indexed<@Nullable Session> found = new GetSession(SessionIds.of(request)).run(consensus.snapshot());
        QueryMeta meta = new QueryMeta(Math.max(1, found.index()), Duration.ZERO, true, "", false, 0, false);
        Session session = found.value();
        if (session == null) {
            return leadership.confirm().map(_ -> Responses.unshared(new IndexedSessions(null, meta)));
        }
        permissions.require(Resource.SESSION, Access.WRITE, session.node());
        expiry.renew(session);
        // A lock holder keeps working on this response, so a deposed leader must not send it.
        return leadership.confirm().map(_ -> Responses.unshared(new IndexedSessions(List.of(session), meta)));
    }
}
