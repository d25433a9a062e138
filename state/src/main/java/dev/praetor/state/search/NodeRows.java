package dev.praetor.state.search;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.search.SearchMatch;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.tree.OrderedTree;
import org.jspecify.annotations.Nullable;

/** Nodes, by name, address and ID. */
record NodeRows(StateSnapshot state, SearchText text, Authorizer rights) implements Rows<Node> {

    @Override
    public OrderedTree<Node> tree() {
        return state.table(CatalogTables.NODES).rows();
    }

    @Override
    public byte @Nullable [] visibleFrom(byte[] key, Node node) {
        return rights.allows(Resource.NODE, Access.READ, node.node()) ? key : Rows.next(key);
    }

    @Override
    public @Nullable MatchQuality fit(byte[] key, Node node) {
        return MatchQuality.better(
                text.fit(node.node()), MatchQuality.better(text.fit(node.address()), text.fit(node.id())));
    }

    @Override
    public SearchMatch match(Node node) {
        return new SearchMatch(SearchCategory.NODE.text(), node.node(), "", node.id(), node.address());
    }
}
