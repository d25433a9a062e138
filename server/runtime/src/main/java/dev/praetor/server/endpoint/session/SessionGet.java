package dev.praetor.server.endpoint.session;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.SessionSpecificRequest;
import dev.praetor.model.session.IndexedSessions;
import dev.praetor.model.session.Session;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.session.GetSession;
import java.util.List;

/** Reads one session. The list is empty if the ID is unknown or malformed. */
public record SessionGet(Watches watches) implements ServiceMethod<SessionSpecificRequest, IndexedSessions> {

    @Override
    public Reply<RpcResponse<IndexedSessions>> call(SessionSpecificRequest request, Permissions permissions) {
        Read<Session, Session, IndexedSessions> read = Read.row(
                new GetSession(SessionIds.of(request)),
                (session, meta) -> new IndexedSessions(session == null ? null : List.of(session), meta));
        return watches.read(read.withAclFilter(permissions, AclFilters.SESSION), request.options());
    }
}
