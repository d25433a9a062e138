package dev.praetor.server.endpoint.health;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.AllHealthRequest;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeSelectors;
import dev.praetor.model.catalog.HealthPage;
import dev.praetor.model.request.PageInfo;
import dev.praetor.model.request.Paging;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.endpoint.ServiceFilter;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.ListHealthByService;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Lists or counts the instances of all services with their nodes and checks. */
public record AllHealth(Watches watches) implements ServiceMethod<AllHealthRequest, HealthPage> {

    @Override
    public Reply<RpcResponse<HealthPage>> call(AllHealthRequest request, Permissions permissions) {
        HealthServiceNodes.Matching matching = new HealthServiceNodes.Matching(
                new ServiceFilter(
                        Filters.normalizeTags(Objects.requireNonNullElse(request.tags(), List.of())), Map.of()),
                request.passing() ? HealthFilter.PASSING : HealthFilter.ALL,
                Filters.expression(request.options(), CheckServiceNodeSelectors.ALL));
        Read<List<CheckServiceNode>, Page, HealthPage> read = Read.listing(
                new ListHealthByService(Objects.requireNonNullElse(request.services(), List.of())),
                new Paged(matching, request.paging()),
                (page, meta) -> new HealthPage(page.rows(), page.info(), meta));
        return watches.read(read.withAclFilter(permissions, AclFilters.HEALTHY_INSTANCES), request.options());
    }

    private record Page(List<CheckServiceNode> rows, PageInfo info) {}

    /** Selects a page of the matching instances. */
    private record Paged(HealthServiceNodes.Matching matching, Paging paging)
            implements ViewRule<List<CheckServiceNode>, Page> {

        @Override
        public Page apply(List<CheckServiceNode> instances) {
            List<CheckServiceNode> rest = matching.apply(instances.subList(start(instances), instances.size()));
            if (paging.count()) {
                return new Page(List.of(), new PageInfo(rest.size(), Bytes.EMPTY));
            }
            if (!paging.isFull(rest.size() - 1)) {
                return new Page(rest, new PageInfo(rest.size(), Bytes.EMPTY));
            }
            List<CheckServiceNode> rows = List.copyOf(rest.subList(0, paging.limit()));
            return new Page(rows, new PageInfo(rows.size(), ListHealthByService.position(rows.getLast())));
        }

        /** Finds the first instance after the cursor by binary search. */
        private int start(List<CheckServiceNode> instances) {
            int low = 0;
            int high = instances.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (ListHealthByService.position(instances.get(middle)).compareTo(paging.after()) <= 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
    }
}
