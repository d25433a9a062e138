package dev.praetor.state.catalog;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import org.jspecify.annotations.Nullable;

/** Identifies a check in the catalog. Both names are lowercased, as in the tables' keys. */
public record CheckKey(String node, String checkId) {

    public CheckKey {
        node = Names.lower(node);
        checkId = Names.lower(checkId);
    }

    public static CheckKey of(HealthCheck check) {
        return new CheckKey(check.node(), check.checkId());
    }

    /** Returns the check's row, or null if it has none. */
    public @Nullable HealthCheck find(StateReader state) {
        return CatalogReads.check(state, node, checkId);
    }
}
