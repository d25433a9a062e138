package dev.praetor.server.endpoint.health;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.AllHealthRequest;
import dev.praetor.model.catalog.CheckServiceNodeSelectors;
import dev.praetor.model.catalog.HealthPage;
import dev.praetor.model.request.Paging;
import dev.praetor.model.request.QueryMeta;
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
import dev.praetor.state.config.PageHealth;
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
        HealthWithThresholds all = new HealthWithThresholds(
                new ListHealthByService(Objects.requireNonNullElse(request.services(), List.of())),
                request.passing() && request.options().at() == null);
        Paging paging = request.paging();
        if (paging.limit() <= 0 || paging.count()) {
            // These need every instance, so callers with different filters and permissions share one evaluation.
            return watches.read(
                    Read.listing(all, new Selecting(matching, paging), AllHealth::response)
                            .withAclFilter(permissions, AclFilters.ALL_HEALTH),
                    request.options());
        }
        Authorizer authorizer = permissions.authorizer();
        boolean readsAll =
                authorizer.allowsAll(Resource.NODE, Access.READ) && authorizer.allowsAll(Resource.SERVICE, Access.READ);
        // If the flag told whether this page skipped an instance, a caller could find hidden names by moving the
        // cursor.
        return watches.read(
                Read.listing(
                                new PageHealth(all, paging, readsAll ? Authorizer.everything() : authorizer, matching),
                                (page, meta) ->
                                        response(page, meta.filteredByAcls(!readsAll && permissions.hasToken())))
                        .authorizedFor(permissions),
                request.options());
    }

    private static HealthPage response(PageHealth.Page page, QueryMeta meta) {
        return new HealthPage(page.rows(), page.info(), meta.protectedIf(page.isProtected()));
    }

    private record Selecting(HealthServiceNodes.Matching matching, Paging paging)
            implements ViewRule<HealthWithThresholds.Result, PageHealth.Page> {
        @Override
        public PageHealth.Page apply(HealthWithThresholds.Result all) {
            return PageHealth.select(all, paging, matching);
        }
    }
}
