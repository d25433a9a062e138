package dev.praetor.server.endpoint.kv;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.kv.WithOwnIndex;

/**
 * Reads all keys under a prefix, with their values.
 *
 * @param keyList whether listing requires {@code list} access ({@code acl.enable_key_list_policy})
 * @param ownIndex whether to use {@link WithOwnIndex}
 */
public record KvsList(Consensus consensus, Watches watches, boolean keyList, boolean ownIndex)
        implements ServiceMethod<KeyRequest, IndexedDirEntries> {

    @Override
    public Reply<RpcResponse<IndexedDirEntries>> call(KeyRequest request, Permissions permissions) {
        if (keyList) {
            permissions.require(Access.LIST, request.key());
        }
        StateSnapshot state = consensus.snapshot();
        ListEntries query = ListEntries.in(state, request.key());
        return watches.read(
                Read.listing(
                                ownIndex ? WithOwnIndex.ifSafe(query, state, request.options()) : query,
                                IndexedDirEntries::new)
                        .withAclFilter(permissions, AclFilters.KEYS),
                request.options());
    }
}
