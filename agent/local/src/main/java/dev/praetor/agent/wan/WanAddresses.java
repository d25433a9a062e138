package dev.praetor.agent.wan;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthPage;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedNodeServiceList;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.IndexedNodes;
import dev.praetor.model.catalog.IndexedServiceNodes;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.NodeServiceList;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.model.catalog.ServiceNodeBuilder;
import dev.praetor.model.follow.FollowResponse;
import dev.praetor.model.follow.FollowResponseBuilder;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.query.PreparedQueryExecuteResponseBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Translates addresses in other datacenters to WAN addresses ({@code translate_wan_addrs}). Pure. */
public final class WanAddresses {

    private WanAddresses() {}

    /** Returns a translated response, or the same response if it has no addresses. */
    @SuppressWarnings("unchecked") // each branch preserves the response type
    public static <R> R translate(R response) {
        return (R)
                switch (response) {
                    case IndexedCheckServiceNodes found ->
                        new IndexedCheckServiceNodes(mapAll(found.nodes(), WanAddresses::instance), found.meta());
                    case HealthPage found ->
                        new HealthPage(mapAll(found.nodes(), WanAddresses::instance), found.page(), found.meta());
                    case FollowResponse found ->
                        FollowResponseBuilder.from(found)
                                .nodes(mapAll(found.nodes(), WanAddresses::instance))
                                .build();
                    case PreparedQueryExecuteResponse found ->
                        PreparedQueryExecuteResponseBuilder.from(found)
                                .nodes(mapAll(found.nodes(), WanAddresses::instance))
                                .build();
                    case IndexedServiceNodes found ->
                        new IndexedServiceNodes(mapAll(found.serviceNodes(), WanAddresses::serviceNode), found.meta());
                    case IndexedNodes found ->
                        new IndexedNodes(mapAll(found.nodes(), WanAddresses::node), found.meta());
                    case IndexedNodeServices found ->
                        new IndexedNodeServices(services(found.nodeServices()), found.meta());
                    case IndexedNodeServiceList found ->
                        new IndexedNodeServiceList(
                                new NodeServiceList(
                                        orNull(found.nodeServices().node(), WanAddresses::node),
                                        mapAll(found.nodeServices().services(), WanAddresses::service)),
                                found.removals(),
                                found.maintenance(),
                                found.hidden(),
                                found.meta());
                    default -> response;
                };
    }

    private static <T> @Nullable List<T> mapAll(@Nullable List<T> list, UnaryOperator<T> change) {
        return list == null ? null : list.stream().map(change).toList();
    }

    private static <T> @Nullable T orNull(@Nullable T value, UnaryOperator<T> change) {
        return value == null ? null : change.apply(value);
    }

    private static @Nullable NodeServices services(@Nullable NodeServices found) {
        if (found == null) {
            return null;
        }
        Map<String, NodeService> services = found.services() == null ? null : new LinkedHashMap<>(found.services());
        if (services != null) {
            services.replaceAll((id, service) -> service(service));
        }
        return new NodeServices(orNull(found.node(), WanAddresses::node), services);
    }

    private static CheckServiceNode instance(CheckServiceNode instance) {
        return new CheckServiceNode(
                orNull(instance.node(), WanAddresses::node),
                orNull(instance.service(), WanAddresses::service),
                instance.checks());
    }

    private static Node node(Node node) {
        return NodeBuilder.from(node)
                .address(ofNode(node.taggedAddresses(), node.address()).preferred())
                .build();
    }

    private static NodeService service(NodeService service) {
        Map<String, ServiceAddress> tagged = service.taggedAddresses();
        return NodeServiceBuilder.from(service)
                .address(ofService(tagged, service.address()).preferred())
                .port(WanTags.port(tagged, service.port()))
                .build();
    }

    private static ServiceNode serviceNode(ServiceNode instance) {
        Map<String, ServiceAddress> tagged = instance.serviceTaggedAddresses();
        return ServiceNodeBuilder.from(instance)
                .address(ofNode(instance.taggedAddresses(), instance.address()).preferred())
                .serviceAddress(ofService(tagged, instance.serviceAddress()).preferred())
                .servicePort(WanTags.port(tagged, instance.servicePort()))
                .build();
    }

    private static WanTags ofNode(@Nullable Map<String, String> tagged, String address) {
        return WanTags.of(WanTags.inNode(tagged), address);
    }

    private static WanTags ofService(@Nullable Map<String, ServiceAddress> tagged, String address) {
        return WanTags.of(WanTags.inService(tagged), address);
    }
}
