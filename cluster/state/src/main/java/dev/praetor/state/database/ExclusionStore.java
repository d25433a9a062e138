package dev.praetor.state.database;

import dev.praetor.model.catalog.Exclusions;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.lifecycle.CheckStore;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Writes a database's exclusion. Its sidecars get one too, because their alias checks see only the agent's own checks. */
record ExclusionStore(Transaction transaction) {

    /** @param reason null to end the exclusion */
    void set(Database database, @Nullable String reason) {
        String id = Exclusions.PREFIX + database.checkId();
        set(database.node(), database.serviceId(), id, reason);
        for (ServiceInstance proxy : transaction
                .table(CatalogTables.SERVICES)
                .rows(CatalogTables.SERVICES_BY_DESTINATION)
                .prefix(new KeyBuilder()
                        .name(database.service())
                        .name(database.node())
                        .build())
                .toList()) {
            if (Names.same(proxy.service().proxy().destinationServiceId(), database.serviceId())) {
                set(
                        database.node(),
                        proxy.service().id(),
                        id + "@" + proxy.service().id(),
                        reason);
            }
        }
    }

    private void set(String node, String serviceId, String checkId, @Nullable String reason) {
        if (reason == null) {
            new CheckStore(transaction).delete(node, checkId);
        } else if (CatalogReads.service(transaction, node, serviceId) != null) {
            new CheckStore(transaction).put(Exclusions.of(node, serviceId, checkId, reason));
        }
    }
}
