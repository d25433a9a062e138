package dev.praetor.server.endpoint.config;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.IndexedConfigEntries;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntrySelectors;
import dev.praetor.model.filter.Filter;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.config.ListConfigEntries;
import java.util.List;

/** Lists the config entries of one kind or of all kinds. Only {@code service-defaults} supports filtering. */
record ConfigEntryList(Watches watches, StatusBarrier status)
        implements ServiceMethod<ConfigEntryQuery, IndexedConfigEntries> {

    @Override
    public Reply<RpcResponse<IndexedConfigEntries>> call(ConfigEntryQuery request, Permissions permissions) {
        String kind = request.kind();
        if (!kind.isEmpty()) {
            Kinds.require(kind);
        }
        if (!request.options().filter().isEmpty() && !kind.equals(ServiceConfigEntry.KIND)) {
            throw new RpcException("filtering not supported for config entry kind=" + kind);
        }
        return status.read(request, () -> read(request, permissions));
    }

    private Reply<RpcResponse<IndexedConfigEntries>> read(ConfigEntryQuery request, Permissions permissions) {
        String kind = request.kind();
        return watches.read(
                Read.listing(
                                new ListConfigEntries(kind),
                                new Matching(Filters.expression(request.options(), ServiceConfigEntrySelectors.ALL)),
                                (entries, meta) -> new IndexedConfigEntries(kind, entries, meta))
                        .withAclFilter(permissions, EntryPermissions.VISIBLE),
                request.options());
    }

    /** Selects the {@code service-defaults} entries that match a filter expression. */
    record Matching(Filter<ServiceConfigEntry> expression) implements ViewRule<List<ConfigEntry>, List<ConfigEntry>> {

        @Override
        public List<ConfigEntry> apply(List<ConfigEntry> entries) {
            return expression.isEmpty()
                    ? entries
                    : Filters.keep(
                            entries, entry -> entry instanceof ServiceConfigEntry service && expression.test(service));
        }
    }
}
