package dev.praetor.state.catalog;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import java.util.List;
import java.util.Map;

/** Lists the checks of a service, sorted by node and ID and filtered by node metadata. */
public record ListServiceChecks(Scope scope, String service, Map<String, String> nodeMeta)
        implements Query<List<HealthCheck>> {

    public ListServiceChecks {
        service = Names.lower(service);
        nodeMeta = Map.copyOf(nodeMeta);
    }

    /** Reads the local scope. */
    public ListServiceChecks(String service, Map<String, String> nodeMeta) {
        this(Scope.LOCAL, service, nodeMeta);
    }

    @Override
    public Indexed<List<HealthCheck>> run(StateSnapshot snapshot) {
        List<HealthCheck> checks = snapshot.table(CatalogTables.CHECKS)
                .rows(CatalogTables.CHECKS_BY_SERVICE_NAME)
                .prefix(new KeyBuilder(scope).name(service).build())
                .toList();
        @Unsigned long index = Marks.index(snapshot, scope, MarkKind.SERVICE_CHECKS, service);
        return ChecksOnNodes.filter(snapshot, scope, snapshot.indexed(index, checks), nodeMeta);
    }

    @Override
    public Interest interest() {
        return ChecksOnNodes.interest(scope, new Interest.Service(scope, service), nodeMeta);
    }
}
