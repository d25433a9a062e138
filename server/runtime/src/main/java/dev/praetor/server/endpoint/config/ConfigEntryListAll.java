package dev.praetor.server.endpoint.config;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryListAllRequest;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.IndexedGenericConfigEntries;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.config.ListEntriesOfKinds;
import java.util.List;
import java.util.TreeSet;

/** Lists the config entries of several kinds, for replication to other datacenters. */
public record ConfigEntryListAll(Watches watches)
        implements ServiceMethod<ConfigEntryListAllRequest, IndexedGenericConfigEntries> {

    /** Old Consul servers send no kinds and support only these. */
    private static final List<String> LEGACY_KINDS = List.of(
            EntryKind.SERVICE_DEFAULTS.text(),
            EntryKind.PROXY_DEFAULTS.text(),
            EntryKind.SERVICE_ROUTER.text(),
            EntryKind.SERVICE_SPLITTER.text(),
            EntryKind.SERVICE_RESOLVER.text(),
            EntryKind.INGRESS_GATEWAY.text(),
            EntryKind.TERMINATING_GATEWAY.text());

    @Override
    public Reply<RpcResponse<IndexedGenericConfigEntries>> call(
            ConfigEntryListAllRequest request, Permissions permissions) {
        List<String> kinds = request.kinds();
        return watches.read(
                Read.listing(
                                new ListEntriesOfKinds(
                                        new TreeSet<>(kinds == null || kinds.isEmpty() ? LEGACY_KINDS : kinds)),
                                IndexedGenericConfigEntries::new)
                        .withAclFilter(permissions, EntryPermissions.VISIBLE),
                request.options());
    }
}
