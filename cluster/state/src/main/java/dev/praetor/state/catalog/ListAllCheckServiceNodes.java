package dev.praetor.state.catalog;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All service instances with their nodes and the checks of both, by node and ID.
 *
 * @param kind the only kind to list, or null for all
 */
public record ListAllCheckServiceNodes(
        Scope scope, @Nullable String kind) implements Query<List<CheckServiceNode>> {

    public ListAllCheckServiceNodes(Scope scope) {
        this(scope, null);
    }

    @Override
    public Indexed<List<CheckServiceNode>> run(StateSnapshot snapshot) {
        if (!scope.isLocal()) {
            return ImportedCatalog.indexed(
                    snapshot,
                    ImportedCatalog.instances(snapshot, scope).stream()
                            .filter(this::matches)
                            .toList());
        }
        List<CheckServiceNode> joined = new ArrayList<>();
        TableVersion<ServiceInstance> table = snapshot.table(CatalogTables.SERVICES);
        Cursor<ServiceInstance> all = (kind != null && CatalogTables.isGateway(kind)
                        ? table.rows(CatalogTables.GATEWAYS)
                        : table.rows())
                .prefix(scope.prefix());
        while (all.next()) {
            if (matches(all.value().service())) {
                joined.add(Instances.withChecks(snapshot, scope, all.value()));
            }
        }
        return snapshot.indexed(WholeCatalog.index(snapshot, scope), joined);
    }

    /** Returns whether an instance has the requested kind. */
    public boolean matches(CheckServiceNode instance) {
        return matches(Objects.requireNonNull(instance.service()));
    }

    private boolean matches(NodeService service) {
        return kind == null || kind.equals(service.kind());
    }

    @Override
    public Interest interest() {
        return WholeCatalog.interest(scope);
    }
}
