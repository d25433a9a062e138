package dev.praetor.server.endpoint.query;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.query.IndexedPreparedQueries;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.query.ListPreparedQueries;

/** Reads all prepared queries, ordered by ID. */
public record PreparedQueryList(Watches watches) implements ServiceMethod<DCSpecificRequest, IndexedPreparedQueries> {

    @Override
    public Reply<RpcResponse<IndexedPreparedQueries>> call(DCSpecificRequest request, Permissions permissions) {
        boolean hasToken = permissions.hasToken();
        return watches.read(
                Read.listing(
                                new ListPreparedQueries(),
                                new QueryAclFilter(permissions.authorizer()),
                                (visible, meta) -> new IndexedPreparedQueries(
                                        visible.queries(), meta.filteredByAcls(hasToken && visible.filtered())))
                        .authorizedFor(permissions),
                request.options());
    }
}
