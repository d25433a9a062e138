package dev.praetor.state.search;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.search.SearchMatch;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.catalog.ServiceSummary;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.tree.Cursor;
import dev.praetor.state.tree.OrderedTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Searches services by name and tag. As in the catalog's list, a service and its tags are visible only through
 * instances on visible nodes.
 */
record ServiceRows(StateSnapshot state, SearchTerms terms, Authorizer authorizer, boolean allNodes)
        implements Rows<ServiceSummary> {

    ServiceRows(StateSnapshot state, SearchTerms terms, Authorizer authorizer) {
        this(state, terms, authorizer, authorizer.allowsAll(Resource.NODE, Access.READ));
    }

    @Override
    public OrderedTree<ServiceSummary> tree() {
        return state.table(CatalogTables.SERVICE_NAMES).rows();
    }

    @Override
    public byte @Nullable [] visibleFrom(byte[] key, ServiceSummary service) {
        return authorizer.allows(Resource.SERVICE, Access.READ, service.name()) && hasVisibleInstance(service)
                ? key
                : Rows.next(key);
    }

    private boolean hasVisibleInstance(ServiceSummary service) {
        return allNodes || new VisibleInstances(service.name()).next();
    }

    @Override
    public @Nullable MatchQuality matchQuality(byte[] key, ServiceSummary service) {
        List<SearchField> fields = new ArrayList<>();
        fields.add(SearchField.name(service.name()));
        tags(service).forEach(tag -> fields.add(SearchField.name(tag)));
        return terms.match(fields);
    }

    @Override
    public SearchMatch match(ServiceSummary service) {
        String found = String.join(", ", terms.matchingTags(service.name(), tags(service)));
        return new SearchMatch(SearchCategory.SERVICE.text(), service.name(), "", "", found);
    }

    private Set<String> tags(ServiceSummary service) {
        if (allNodes || service.tags().isEmpty()) {
            return service.tags().keySet();
        }
        Set<String> tags = new TreeSet<>();
        VisibleInstances instances = new VisibleInstances(service.name());
        while (instances.next()) {
            if (instances.current().service().tags() != null) {
                tags.addAll(instances.current().service().tags());
            }
        }
        return tags;
    }

    /** Iterates over the instances with exactly this service name on nodes that the caller may see. */
    private final class VisibleInstances {

        private final String name;
        private final Cursor<ServiceInstance> all;

        VisibleInstances(String name) {
            this.name = name;
            this.all = state.table(CatalogTables.SERVICES)
                    .rows(CatalogTables.SERVICES_BY_NAME)
                    .prefix(new KeyBuilder().name(name).build());
        }

        boolean next() {
            while (all.next()) {
                if (current().service().service().equals(name)
                        && authorizer.allows(
                                Resource.NODE, Access.READ, current().node())) {
                    return true;
                }
            }
            return false;
        }

        ServiceInstance current() {
            return all.value();
        }
    }
}
