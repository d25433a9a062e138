package dev.praetor.state.search;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.search.SearchMatch;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.tree.OrderedTree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Searches service instances by ID, address, and address with port. The address defaults to the node's. Further words
 * may name the service or node.
 */
final class InstanceRows implements Rows<ServiceInstance> {

    private final StateSnapshot state;
    private final SearchTerms terms;
    private final Authorizer authorizer;

    /** The last node looked up, cached because instances are sorted by node. */
    private @Nullable Node node;

    private String nodeName = "";

    InstanceRows(StateSnapshot state, SearchTerms terms, Authorizer authorizer) {
        this.state = state;
        this.terms = terms;
        this.authorizer = authorizer;
    }

    @Override
    public OrderedTree<ServiceInstance> tree() {
        return state.table(CatalogTables.SERVICES).rows();
    }

    @Override
    public byte @Nullable [] visibleFrom(byte[] key, ServiceInstance instance) {
        return authorizer.allows(
                                Resource.SERVICE,
                                Access.READ,
                                instance.service().service())
                        && authorizer.allows(Resource.NODE, Access.READ, instance.node())
                ? key
                : Rows.next(key);
    }

    @Override
    public @Nullable MatchQuality matchQuality(byte[] key, ServiceInstance instance) {
        String address = address(instance);
        return terms.match(
                List.of(
                        SearchField.name(instance.service().id()),
                        SearchField.name(address),
                        SearchField.name(withPort(address, instance.service()))),
                terms.size() == 1
                        ? List.of()
                        : List.of(SearchField.name(instance.service().service()), SearchField.name(instance.node())));
    }

    private String address(ServiceInstance instance) {
        String serviceAddress = instance.service().address();
        if (!serviceAddress.isEmpty()) {
            return serviceAddress;
        }
        if (!instance.node().equals(nodeName)) {
            nodeName = instance.node();
            node = CatalogReads.node(state, nodeName);
        }
        return node == null ? "" : node.address();
    }

    private static String withPort(String address, NodeService service) {
        if (service.port() == 0) {
            return address;
        }
        return (address.indexOf(':') < 0 ? address : "[" + address + "]") + ":" + service.port();
    }

    @Override
    public SearchMatch match(ServiceInstance instance) {
        NodeService service = instance.service();
        return new SearchMatch(
                SearchCategory.INSTANCE.text(),
                service.service(),
                instance.node(),
                service.id(),
                withPort(address(instance), service));
    }
}
