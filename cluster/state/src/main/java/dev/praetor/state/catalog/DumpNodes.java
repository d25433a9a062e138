package dev.praetor.state.catalog;

import dev.praetor.model.catalog.NodeInfo;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.List;

/** The nodes of a scope with their services and checks. The local ones are followed by those of all peers. */
public record DumpNodes(Scope scope) implements Query<List<NodeInfo>> {

    @Override
    public Indexed<List<NodeInfo>> run(StateSnapshot snapshot) {
        Indexed<List<NodeInfo>> scoped = new ListNodeInfos(scope).run(snapshot);
        if (!scope.isLocal()) {
            return scoped;
        }
        List<NodeInfo> nodes = new ArrayList<>(scoped.value());
        ImportedCatalog.services(snapshot).stream()
                .map(ImportedService::peer)
                .distinct()
                .forEach(peer -> nodes.addAll(ImportedCatalog.nodes(snapshot, Scope.ofPeer(peer))));
        return new Indexed<>(
                Math.max(
                        scoped.index(), snapshot.table(ImportedCatalog.SERVICES).lastChange()),
                nodes);
    }

    @Override
    public Interest interest() {
        return new Interest.AnyOf(
                List.of(WholeCatalog.interest(scope), ImportedCatalog.SERVICES.interest(Scope.LOCAL)));
    }
}
