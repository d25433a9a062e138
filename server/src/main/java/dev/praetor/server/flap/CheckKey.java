package dev.praetor.server.flap;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import org.jspecify.annotations.Nullable;

/** Identifies a check as the catalog does, ignoring case. */
record CheckKey(String node, String checkId) {
    static CheckKey of(HealthCheck check) {
        return new CheckKey(Names.lower(check.node()), Names.lower(check.checkId()));
    }

    @Nullable
    HealthCheck find(StateReader state) {
        return CatalogReads.check(state, node, checkId);
    }
}
