package dev.praetor.server.endpoint.kv;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.IndexedKeyList;
import dev.praetor.model.request.KeyListRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.kv.EntriesForNames;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.kv.ListKeyNames;
import dev.praetor.state.kv.WithOwnIndex;
import java.util.List;

/**
 * Lists the key names under a prefix, collapsing names that are equal up to a separator (semantics.md 2.11).
 *
 * @param keyList whether listing requires {@code list} access ({@code acl.enable_key_list_policy})
 */
public record KvsListKeys(Consensus consensus, Watches watches, boolean keyList)
        implements ServiceMethod<KeyListRequest, IndexedKeyList> {

    @Override
    public Reply<RpcResponse<IndexedKeyList>> call(KeyListRequest request, Permissions permissions) {
        if (keyList) {
            permissions.require(Access.LIST, request.prefix());
        }
        StateSnapshot state = consensus.snapshot();
        Read<?, List<Bytes>, IndexedKeyList> read = permissions.authorizer().allowsAll(Resource.KEY, Access.READ)
                ? Read.listing(
                                WithOwnIndex.ifSafe(
                                        ListKeyNames.in(state, request.prefix(), request.separator()),
                                        state,
                                        request.options()),
                                IndexedKeyList::new)
                        .authorizedFor(permissions)
                : Read.listing(
                                WithOwnIndex.ifSafe(
                                        new EntriesForNames(ListEntries.in(state, request.prefix())),
                                        state,
                                        request.options()),
                                new Grouped(request.prefix(), request.separator()),
                                IndexedKeyList::new)
                        .withAclFilter(permissions, AclFilters.KEYS);
        return watches.read(read, request.options());
    }

    /** Groups the readable keys like {@link ListKeyNames}. A group appears if any of its keys is readable. */
    record Grouped(Bytes prefix, Bytes separator) implements ViewRule<List<DirEntry>, List<Bytes>> {

        @Override
        public List<Bytes> apply(List<DirEntry> entries) {
            return ListKeyNames.groupKeys(entries, prefix, separator);
        }
    }
}
