package dev.praetor.state.catalog;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeInfo;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node with its services and checks, both by ID; null if the node does not exist. */
public record GetNodeInfo(Scope scope, String node) implements Query<@Nullable NodeInfo> {

    public GetNodeInfo {
        node = Names.lower(node);
    }

    @Override
    public Indexed<@Nullable NodeInfo> run(StateSnapshot snapshot) {
        if (!scope.isLocal()) {
            List<CheckServiceNode> imported = ImportedCatalog.onNode(snapshot, scope, node);
            @Unsigned long changed = snapshot.table(ImportedCatalog.SERVICES).lastChange();
            return imported.isEmpty()
                    ? snapshot.absent(changed)
                    : snapshot.indexed(changed, ImportedCatalog.info(imported));
        }
        @Unsigned
        long index = Math.max(
                Marks.index(snapshot, scope, MarkKind.NODE_SERVICES, node),
                Marks.index(snapshot, scope, MarkKind.NODE_CHECKS, node));
        Node found = CatalogReads.node(snapshot, scope, node);
        return found == null
                ? snapshot.absent(index)
                : snapshot.indexed(index, ListNodeInfos.of(snapshot, scope, found));
    }

    @Override
    public Interest interest() {
        return new Interest.Node(scope, node);
    }
}
