package dev.praetor.server.endpoint.health;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.AllHealthRequest;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeSelectors;
import dev.praetor.model.catalog.HealthPage;
import dev.praetor.model.catalog.InstanceSet;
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
import dev.praetor.state.config.HealthWithThresholds;
import dev.praetor.state.table.Names;
import java.util.ArrayList;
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
        Read<HealthWithThresholds.Result, Page, HealthPage> read = Read.listing(
                new HealthWithThresholds(
                        new ListHealthByService(Objects.requireNonNullElse(request.services(), List.of())),
                        request.passing() && request.options().at() == null),
                new Paged(matching, request.paging()),
                (page, meta) -> new HealthPage(page.rows(), page.info(), meta.protectedIf(page.isProtected())));
        return watches.read(read.withAclFilter(permissions, AclFilters.ALL_HEALTH), request.options());
    }

    private record Page(List<CheckServiceNode> rows, PageInfo info, boolean isProtected) {}

    /** Selects a page of the matching instances. */
    private record Paged(HealthServiceNodes.Matching matching, Paging paging)
            implements ViewRule<HealthWithThresholds.Result, Page> {
        @Override
        public Page apply(HealthWithThresholds.Result all) {
            int start = start(all.instances());
            if (all.thresholds().isEmpty()) {
                InstanceSet rest = new InstanceSet(
                        all.instances().subList(start, all.instances().size()), 0);
                return page(matching.apply(rest).instances(), Integer.MAX_VALUE);
            }
            return protectedPage(all, start);
        }

        /** Filters each service as a whole, even if the cursor is among its instances. */
        private Page protectedPage(HealthWithThresholds.Result all, int start) {
            List<CheckServiceNode> instances = all.instances();
            int from = start;
            while (continuesService(instances, from)) {
                from--;
            }
            List<CheckServiceNode> rest = new ArrayList<>();
            int firstProtected = Integer.MAX_VALUE;
            while (from < instances.size()) {
                int to = from + 1;
                while (continuesService(instances, to)) {
                    to++;
                }
                double threshold = all.thresholds().getOrDefault(Names.lower(service(instances.get(from))), 0.0);
                InstanceSet found = matching.apply(new InstanceSet(instances.subList(from, to), threshold));
                List<CheckServiceNode> rows = found.instances();
                int skipped = from < start ? start(rows) : 0;
                if (found.isProtected() && skipped < rows.size()) {
                    firstProtected = Math.min(firstProtected, rest.size());
                }
                rest.addAll(rows.subList(skipped, rows.size()));
                from = to;
            }
            return page(rest, firstProtected);
        }

        private static boolean continuesService(List<CheckServiceNode> instances, int position) {
            return position > 0
                    && position < instances.size()
                    && Names.same(service(instances.get(position - 1)), service(instances.get(position)));
        }

        private static String service(CheckServiceNode instance) {
            return Objects.requireNonNull(instance.service()).service();
        }

        /** @param firstProtected the position of the first instance of a protected service */
        private Page page(List<CheckServiceNode> rest, int firstProtected) {
            if (paging.count() || !paging.isFull(rest.size() - 1)) {
                return new Page(
                        paging.count() ? List.of() : rest,
                        new PageInfo(rest.size(), Bytes.EMPTY),
                        firstProtected < rest.size());
            }
            List<CheckServiceNode> rows = List.copyOf(rest.subList(0, paging.limit()));
            return new Page(
                    rows,
                    new PageInfo(rows.size(), ListHealthByService.position(rows.getLast())),
                    firstProtected < rows.size());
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
