package dev.praetor.server.endpoint.query;

import dev.praetor.consensus.Consensus;
import dev.praetor.protocol.QueryMethods;
import dev.praetor.server.endpoint.DistanceSorter;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.catalog.CatalogListDatacenters;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.watch.Watches;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Prepared queries. */
public final class QueryModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Consensus consensus = context.consensus();
        Watches watches = context.watches();
        Proposals proposals = context.proposals();
        String datacenter = context.datacenter();
        QueryResolver resolution = new QueryResolver();
        QuerySearch search = new QuerySearch(watches, context.guard(), datacenter);
        QueryOrder order =
                new QueryOrder(new DistanceSorter(consensus, datacenter), datacenter, ThreadLocalRandom::current);
        CatalogListDatacenters datacenters = new CatalogListDatacenters(context.pools(), datacenter);
        Failover failover = new Failover(
                search,
                order,
                new KnownDatacenters(datacenter, datacenters::nearestFirst, context.datacenters()),
                context.timers());
        registry.method(
                QueryMethods.APPLY,
                new PreparedQueryApply(proposals, () -> UUID.randomUUID().toString()));
        registry.method(QueryMethods.GET, new PreparedQueryGet(watches, proposals));
        registry.method(QueryMethods.LIST, new PreparedQueryList(watches));
        registry.method(QueryMethods.EXPLAIN, new PreparedQueryExplain(consensus, watches.metaSource(), resolution));
        registry.method(QueryMethods.EXECUTE, new PreparedQueryExecute(consensus, resolution, search, order, failover));
        registry.method(QueryMethods.EXECUTE_REMOTE, new PreparedQueryExecuteRemote(consensus, search, order));
    }
}
