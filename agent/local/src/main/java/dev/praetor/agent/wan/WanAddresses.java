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
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Translates addresses in other datacenters to WAN addresses ({@code translate_wan_addrs}). Pure. */
public final class WanAddresses {

    /**
     * The tag under which {@link #forDns} stores the address to use if no tag fits the query type. It cannot replace a
     * node's own address, which decides whether an SRV record names the node.
     */
    public static final String DNS_FALLBACK = "translated address for DNS";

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

    /**
     * Translates a remote node for DNS. DNS selects a LAN tagged address by query type, so those tags are set to the
     * WAN addresses.
     */
    public static Node forDns(Node node) {
        return NodeBuilder.from(node)
                .taggedAddresses(
                        dnsTags(ofNode(node.taggedAddresses(), node.address()), node.address(), address -> address))
                .build();
    }

    /** Translates a remote service instance for DNS. */
    public static CheckServiceNode forDns(CheckServiceNode instance) {
        return new CheckServiceNode(
                orNull(instance.node(), WanAddresses::forDns),
                orNull(instance.service(), WanAddresses::forDns),
                instance.checks());
    }

    private static NodeService forDns(NodeService service) {
        WanTags wan = ofService(service.taggedAddresses(), service.address());
        return NodeServiceBuilder.from(service)
                .taggedAddresses(dnsTags(wan, service.address(), address -> new ServiceAddress(address, 0)))
                .port(port(service.taggedAddresses(), service.port()))
                .build();
    }

    private static <T> Map<String, T> dnsTags(WanTags wan, String untranslated, Function<String, T> entry) {
        // An agent derives wan_ipv4 from the private address. That must not hide the wan tag from SRV and ANY lookups,
        // which prefer the IPv6 tag.
        String withoutIpv6 = untranslated.equals(wan.ipv4()) ? wan.unversioned() : "";
        return Map.of(
                WanTags.LAN_4,
                entry.apply(Objects.toString(wan.ipv4(), "")),
                WanTags.LAN_6,
                entry.apply(Objects.toString(wan.ipv6(), withoutIpv6)),
                DNS_FALLBACK,
                entry.apply(wan.unversioned()));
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
                .port(port(tagged, service.port()))
                .build();
    }

    private static ServiceNode serviceNode(ServiceNode instance) {
        Map<String, ServiceAddress> tagged = instance.serviceTaggedAddresses();
        return ServiceNodeBuilder.from(instance)
                .address(ofNode(instance.taggedAddresses(), instance.address()).preferred())
                .serviceAddress(ofService(tagged, instance.serviceAddress()).preferred())
                .servicePort(port(tagged, instance.servicePort()))
                .build();
    }

    private static WanTags ofNode(@Nullable Map<String, String> tagged, String address) {
        return WanTags.of(tag -> tagged == null ? null : tagged.get(tag), address);
    }

    private static WanTags ofService(@Nullable Map<String, ServiceAddress> tagged, String address) {
        return WanTags.of(
                tag -> {
                    ServiceAddress found = tagged == null ? null : tagged.get(tag);
                    return found == null ? null : found.address();
                },
                address);
    }

    private static int port(@Nullable Map<String, ServiceAddress> tagged, int port) {
        ServiceAddress wan = tagged == null ? null : tagged.get(WanTags.WAN);
        return wan == null || wan.port() == 0 ? port : wan.port();
    }
}
