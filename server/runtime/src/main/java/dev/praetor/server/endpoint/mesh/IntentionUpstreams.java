package dev.praetor.server.endpoint.mesh;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.IndexedServiceList;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.AclFilter;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.mesh.ListIntentionUpstreams;
import java.util.List;

/**
 * Lists the services that a transparent proxy may call.
 *
 * @param destinations whether to list service defaults with a {@code Destination} instead
 */
record IntentionUpstreams(Watches watches, boolean destinations, boolean defaultAllow)
        implements ServiceMethod<ServiceSpecificRequest, IndexedServiceList> {

    private static final AclFilter<ListIntentionUpstreams.Upstreams> READABLE =
            new AclFilter<>(List.of(Resource.SERVICE), IntentionUpstreams::readable);

    @Override
    public Reply<RpcResponse<IndexedServiceList>> call(ServiceSpecificRequest request, Permissions permissions) {
        if (request.serviceName().isEmpty()) {
            throw new RpcException("Must provide a service name");
        }
        return watches.read(
                Read.listing(
                                new ListIntentionUpstreams(request.serviceName(), destinations, defaultAllow),
                                (upstreams, meta) -> new IndexedServiceList(
                                        upstreams.names().stream()
                                                .map(ServiceName::new)
                                                .toList(),
                                        meta))
                        .withAclFilter(permissions, READABLE),
                request.options());
    }

    private static ListIntentionUpstreams.Upstreams readable(
            Authorizer authorizer, ListIntentionUpstreams.Upstreams all) {
        List<String> names = Filters.keep(all.names(), name -> authorizer.allows(Resource.SERVICE, Access.READ, name));
        return names.size() == all.names().size()
                ? all
                : new ListIntentionUpstreams.Upstreams(names, all.fromCatalog());
    }
}
