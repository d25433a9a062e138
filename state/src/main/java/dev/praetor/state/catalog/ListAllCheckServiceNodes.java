package dev.praetor.state.catalog;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.List;

/** All service instances with their nodes and the checks of both, by node and ID. */
public record ListAllCheckServiceNodes(Scope scope) implements Query<List<CheckServiceNode>> {

    @Override
    public Indexed<List<CheckServiceNode>> run(StateSnapshot snapshot) {
        if (!scope.isLocal()) {
            return ImportedCatalog.indexed(snapshot, ImportedCatalog.instances(snapshot, scope));
        }
        List<CheckServiceNode> joined = new ArrayList<>();
        Cursor<ServiceInstance> all =
                snapshot.table(CatalogTables.SERVICES).rows().prefix(scope.prefix());
        while (all.next()) {
            joined.add(Instances.withChecks(snapshot, scope, all.value()));
        }
        return snapshot.indexed(WholeCatalog.index(snapshot, scope), joined);
    }

    @Override
    public Interest interest() {
        return WholeCatalog.interest(scope);
    }
}
