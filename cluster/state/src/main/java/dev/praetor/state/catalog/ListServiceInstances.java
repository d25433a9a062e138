package dev.praetor.state.catalog;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the instances of a service with their nodes, sorted by node and ID.
 *
 * @param connect whether to list the service's mesh endpoints instead
 */
public record ListServiceInstances(Scope scope, String name, boolean connect) implements Query<List<ServiceNode>> {

    public ListServiceInstances {
        name = Names.lower(name);
    }

    /** Reads the local scope. */
    public ListServiceInstances(String name, boolean connect) {
        this(Scope.LOCAL, name, connect);
    }

    @Override
    public Indexed<List<ServiceNode>> run(StateSnapshot snapshot) {
        if (!scope.isLocal()) {
            Indexed<List<CheckServiceNode>> imported = ImportedCatalog.instances(snapshot, scope, name, connect);
            return new Indexed<>(
                    imported.index(),
                    imported.value().stream().map(Instances::flatten).toList());
        }
        List<ServiceInstance> instances = Instances.of(snapshot, scope, name, connect);
        List<ServiceNode> joined = new ArrayList<>(instances.size());
        for (ServiceInstance instance : instances) {
            joined.add(Instances.withNode(snapshot, scope, instance));
        }
        MarkKind kind = connect ? MarkKind.CONNECT_INSTANCES : MarkKind.INSTANCES;
        return snapshot.indexed(Marks.index(snapshot, scope, kind, name), joined);
    }

    @Override
    public Interest interest() {
        return new Interest.Service(scope, name);
    }
}
