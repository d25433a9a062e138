package dev.praetor.state.search;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.search.SearchMatch;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.tree.OrderedTree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Nodes, by name, address and ID. */
record NodeRows(StateSnapshot state, SearchTerms terms, Authorizer authorizer) implements Rows<Node> {

    @Override
    public OrderedTree<Node> tree() {
        return state.table(CatalogTables.NODES).rows();
    }

    @Override
    public byte @Nullable [] visibleFrom(byte[] key, Node node) {
        return authorizer.allows(Resource.NODE, Access.READ, node.node()) ? key : Rows.next(key);
    }

    @Override
    public @Nullable MatchQuality matchQuality(byte[] key, Node node) {
        return terms.match(
                List.of(SearchField.name(node.node()), SearchField.name(node.address()), SearchField.name(node.id())));
    }

    @Override
    public SearchMatch match(Node node) {
        return new SearchMatch(SearchCategory.NODE.text(), node.node(), "", node.id(), node.address());
    }
}
