package dev.praetor.state.catalog;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.List;

/** The interest and index shared by queries over the whole catalog. */
final class WholeCatalog {

    private WholeCatalog() {}

    static Interest interest(Scope scope) {
        return new Interest.AnyOf(List.of(
                CatalogTables.NODES.interest(scope),
                CatalogTables.SERVICES.interest(scope),
                CatalogTables.CHECKS.interest(scope)));
    }

    /** The index of the last change of any node, service or check. */
    static @Unsigned long index(StateSnapshot snapshot, Scope scope) {
        return Math.max(
                snapshot.table(CatalogTables.NODES).lastChange(scope),
                Math.max(
                        snapshot.table(CatalogTables.SERVICES).lastChange(scope),
                        snapshot.table(CatalogTables.CHECKS).lastChange(scope)));
    }
}
