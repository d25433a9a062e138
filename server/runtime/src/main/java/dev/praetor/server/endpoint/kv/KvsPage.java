package dev.praetor.server.endpoint.kv;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.kv.KeyPage;
import dev.praetor.model.kv.KeyPageRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.kv.PageKeys;

/**
 * Lists a page of the entries or key names under a prefix, or counts them.
 *
 * @param keyList whether listing requires {@code list} access ({@code acl.enable_key_list_policy})
 */
record KvsPage(Consensus consensus, Watches watches, boolean keyList)
        implements ServiceMethod<KeyPageRequest, KeyPage> {

    @Override
    public Reply<RpcResponse<KeyPage>> call(KeyPageRequest request, Permissions permissions) {
        if (keyList) {
            permissions.require(Access.LIST, request.prefix());
        }
        Authorizer authorizer = permissions.authorizer();
        PageKeys query = new PageKeys(
                request.prefix(),
                KeyReads.watchedPrefix(consensus.snapshot(), request.prefix()),
                request.namesOnly(),
                request.namesOnly() ? request.separator() : Bytes.EMPTY,
                request.paging(),
                authorizer.allowsAll(Resource.KEY, Access.READ) ? Authorizer.everything() : authorizer);
        Read<PageKeys.Result, PageKeys.Result, KeyPage> read = Read.listing(
                query,
                (found, meta) -> new KeyPage(
                        found.entries(),
                        found.names(),
                        found.page(),
                        meta.filteredByAcls(found.hidden() && permissions.hasToken())));
        return watches.read(read.authorizedFor(permissions), request.options());
    }
}
