package dev.praetor.server.endpoint.session;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.SessionSpecificRequest;
import dev.praetor.model.session.IndexedSessions;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.session.ListSessions;

/** Reads all sessions, ordered by ID. */
public record SessionList(Watches watches) implements ServiceMethod<SessionSpecificRequest, IndexedSessions> {

    @Override
    public Reply<RpcResponse<IndexedSessions>> call(SessionSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(new ListSessions(), IndexedSessions::new).withAclFilter(permissions, AclFilters.SESSIONS),
                request.options());
    }
}
