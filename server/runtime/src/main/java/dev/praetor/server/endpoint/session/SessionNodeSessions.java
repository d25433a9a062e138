package dev.praetor.server.endpoint.session;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.session.IndexedSessions;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.session.ListNodeSessions;

/** Reads the sessions of a node, ordered by ID. */
public record SessionNodeSessions(Watches watches) implements ServiceMethod<NodeSpecificRequest, IndexedSessions> {

    @Override
    public Reply<RpcResponse<IndexedSessions>> call(NodeSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.row(new ListNodeSessions(request.node()), IndexedSessions::new)
                        .withAclFilter(permissions, AclFilters.SESSIONS),
                request.options());
    }
}
