package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.IndexedServices;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.model.catalog.ServiceNodeSelectors;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.ListInstances;
import dev.praetor.state.catalog.ListReadableServices;
import dev.praetor.state.catalog.ListServices;
import dev.praetor.state.table.Scope;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Lists service names, each with the tags of its instances. */
public record CatalogListServices(Watches watches) implements ServiceMethod<DCSpecificRequest, IndexedServices> {

    @Override
    public Reply<RpcResponse<IndexedServices>> call(DCSpecificRequest request, Permissions permissions) {
        Filter<ServiceNode> expression = Filters.expression(request.options(), ServiceNodeSelectors.ALL);
        if (!expression.isEmpty()) {
            return watches.read(
                    Read.listing(
                                    new ListInstances(
                                            Scope.ofPeer(request.peerName()),
                                            Filters.orEmpty(request.nodeMetaFilters())),
                                    new ByName(expression),
                                    IndexedServices::new)
                            .withAclFilter(permissions, AclFilters.INSTANCES)
                            .filteredByNodeMeta(permissions, Filters.orEmpty(request.nodeMetaFilters())),
                    request.options());
        }
        if (!permissions.authorizer().allowsAll(Resource.NODE, Access.READ)) {
            Map<String, String> nodeMeta = Filters.orEmpty(request.nodeMetaFilters());
            // With metadata, an exact flag would reveal that of hidden nodes.
            return watches.read(
                    Read.listing(
                                    new ListReadableServices(
                                            Scope.ofPeer(request.peerName()), nodeMeta, permissions.authorizer()),
                                    (found, meta) -> new IndexedServices(
                                            found.services(),
                                            meta.filteredByAcls(permissions.hasToken()
                                                    && (found.incomplete() || !nodeMeta.isEmpty()))))
                            .authorizedFor(permissions),
                    request.options());
        }
        return watches.read(
                Read.listing(
                                new ListServices(
                                        Scope.ofPeer(request.peerName()), Filters.orEmpty(request.nodeMetaFilters())),
                                IndexedServices::new)
                        .withAclFilter(permissions, AclFilters.SERVICE_NAMES),
                request.options());
    }

    /** Groups the matching instances by service name, with the sorted union of their tags. */
    record ByName(Filter<ServiceNode> expression) implements ViewRule<List<ServiceNode>, Map<String, List<String>>> {

        @Override
        public Map<String, List<String>> apply(List<ServiceNode> instances) {
            Map<String, TreeSet<String>> tags = new TreeMap<>();
            for (ServiceNode instance : instances) {
                if (expression.test(instance)) {
                    List<String> instanceTags = instance.serviceTags();
                    tags.computeIfAbsent(instance.serviceName(), name -> new TreeSet<>())
                            .addAll(instanceTags == null ? List.of() : instanceTags);
                }
            }
            Map<String, List<String>> services = new LinkedHashMap<>();
            tags.forEach((name, union) -> services.put(name, List.copyOf(union)));
            return services;
        }
    }
}
