package dev.praetor.grpc.peering;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.PeeringServiceMeta;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.peering.Exports;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reduces local instances to what a peer may see. Pure. */
final class ExportedInstances {

    private static final RaftIndex NO_INDEX = new RaftIndex(0, 0);
    private static final List<String> WORST_FIRST =
            List.of(HealthCheck.CRITICAL, HealthCheck.WARNING, HealthCheck.PASSING);

    private ExportedInstances() {}

    /**
     * Returns the ordinary instances, each with one check that summarizes its own and its node's. Encode them with
     * {@link StreamProto#PLAIN_INSTANCES}, which omits the private fields.
     */
    static List<CheckServiceNode> ofService(List<CheckServiceNode> instances) {
        List<CheckServiceNode> exported = new ArrayList<>();
        for (CheckServiceNode instance : instances) {
            NodeService service = Objects.requireNonNull(instance.service());
            if (service.kind().isEmpty()) {
                Map<String, ServiceAddress> addresses = withoutVirtualIp(service.taggedAddresses());
                exported.add(new CheckServiceNode(
                        instance.node(),
                        Objects.equals(addresses, service.taggedAddresses())
                                ? service
                                : NodeServiceBuilder.from(service)
                                        .taggedAddresses(addresses)
                                        .build(),
                        overallCheck(instance, service)));
            }
        }
        return exported;
    }

    /** Returns the mesh gateways, presented as the sidecar proxies of a chain's service. */
    static List<CheckServiceNode> ofChain(
            CompiledDiscoveryChain chain, List<CheckServiceNode> gateways, String peer, String trustDomain) {
        String name = chain.serviceName();
        Set<String> identities = new LinkedHashSet<>();
        identities.add(new SpiffeId.Service(trustDomain, chain.datacenter(), name).uri());
        identities.add(new SpiffeId.MeshGateway(trustDomain, chain.datacenter()).uri());
        if (!Protocols.isHttp(chain.protocol())) {
            // The gateway passes TLS through, so the caller sees the certificate of the chain's target.
            Exports.targets(chain).stream()
                    .filter(target -> target.peer().isEmpty())
                    .forEach(target -> identities.add(
                            new SpiffeId.Service(trustDomain, target.datacenter(), target.service()).uri()));
        }
        PeeringServiceMeta meta = new PeeringServiceMeta(
                List.of(name + ".default.default." + peer + ".external." + trustDomain),
                List.copyOf(identities),
                chain.protocol());
        List<CheckServiceNode> proxies = new ArrayList<>();
        for (CheckServiceNode instance : gateways) {
            NodeService gateway = Objects.requireNonNull(instance.service());
            String suffix = "-instance-" + proxies.size();
            proxies.add(export(
                    instance,
                    new NodeServiceBuilder()
                            .kind("connect-proxy")
                            .id(name + ImportedService.PROXY_SUFFIX + suffix)
                            .service(name + ImportedService.PROXY_SUFFIX)
                            .address(gateway.address())
                            .taggedAddresses(gateway.taggedAddresses())
                            .port(gateway.port())
                            .socketPath(gateway.socketPath())
                            .weights(gateway.weights())
                            .proxy(new ConnectProxyConfigBuilder()
                                    .destinationServiceName(name)
                                    .destinationServiceId(name + suffix)
                                    .build())
                            .connect(new ServiceConnect(false, null, meta))
                            .build()));
        }
        return proxies;
    }

    static @Nullable Map<String, ServiceAddress> withoutVirtualIp(@Nullable Map<String, ServiceAddress> addresses) {
        List<String> tags = List.of(ServiceVirtualIp.TAGGED_ADDRESS, ServiceVirtualIp.TAGGED_IPV6_ADDRESS);
        if (addresses == null || tags.stream().noneMatch(addresses::containsKey)) {
            return addresses;
        }
        Map<String, ServiceAddress> rest = new TreeMap<>(addresses);
        tags.forEach(rest::remove);
        return rest.isEmpty() ? null : rest;
    }

    private static CheckServiceNode export(CheckServiceNode source, NodeService service) {
        Node node = NodeBuilder.from(Objects.requireNonNull(source.node()))
                .raftIndex(NO_INDEX)
                .build();
        return new CheckServiceNode(node, service, overallCheck(source, service));
    }

    /** Returns the worst status of an instance's checks, or an empty string if it has none. */
    static String worstStatus(CheckServiceNode instance) {
        List<HealthCheck> checks = Objects.requireNonNullElse(instance.checks(), List.of());
        if (checks.isEmpty()) {
            return "";
        }
        int worst = WORST_FIRST.size() - 1;
        for (HealthCheck check : checks) {
            int rank = WORST_FIRST.indexOf(check.status());
            // An unknown status counts as a warning: not critical, but not passing either.
            worst = Math.min(worst, rank < 0 ? 1 : rank);
        }
        return WORST_FIRST.get(worst);
    }

    /** Returns one check with the worst status of an instance, or none if the instance has none. */
    private static List<HealthCheck> overallCheck(CheckServiceNode source, NodeService service) {
        String status = worstStatus(source);
        if (status.isEmpty()) {
            return List.of();
        }
        return List.of(new HealthCheckBuilder()
                .node(Objects.requireNonNull(source.node()).node())
                .checkId(service.id() + ":overall-check")
                .name("overall-check")
                .status(status)
                .serviceId(service.id())
                .serviceName(service.service())
                .build());
    }
}
