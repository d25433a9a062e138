package dev.praetor.state.catalog;

import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeAddressFilter;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import java.util.List;

/** Lists the nodes with a given address in any notation, sorted by name. */
public record ListNodesAtAddress(Scope scope, String address) implements Query<List<Node>> {

    @Override
    public Indexed<List<Node>> run(StateSnapshot snapshot) {
        TableVersion<Node> nodes = snapshot.table(CatalogTables.NODES);
        String canonical = NodeAddressFilter.canonical(address);
        byte[] prefix = CatalogTables.addressKey(scope, canonical).build();
        List<Node> found = nodes.rows(CatalogTables.NODES_BY_ADDRESS).prefix(prefix).toList().stream()
                .filter(node -> NodeAddressFilter.canonical(node.address()).equals(canonical))
                .toList();
        return snapshot.indexed(nodes.lastChange(scope), found);
    }

    @Override
    public Interest interest() {
        return CatalogTables.NODES.interest(scope);
    }
}
