package dev.praetor.state.replay;

import dev.praetor.base.go.GoAddress;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.mesh.VirtualIpOffsets;
import dev.praetor.model.mesh.VirtualIpRange;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.gateway.GatewayLinks;
import dev.praetor.state.mesh.TerminatingGateways;
import dev.praetor.state.mesh.VirtualIpStore;
import dev.praetor.state.mesh.VirtualIps;
import dev.praetor.state.system.SystemMetadata;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.TableReader;
import dev.praetor.state.table.Transaction;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Assigns and releases virtual IPs at the moments when Consul does. Praetor's own rules differ (divergence.md), and are
 * switched off until the cluster is active. Runs on the apply thread.
 */
final class ConsulVirtualIps {
    private static final String ENABLED = "virtual-ips";
    private static final String ENABLED_FOR_GATEWAYS = "virtual-ips-term-gateway";

    /** The first release in which a config entry keeps its service's address. */
    private static final int ENTRIES_KEEP_ADDRESSES = 116;

    /** The first release whose addresses may lie outside 240.0.0.0/4. */
    private static final int OTHER_RANGES = 122;

    private final Transaction transaction;
    private final int release;

    ConsulVirtualIps(Transaction transaction, int release) {
        this.transaction = transaction;
        this.release = release;
    }

    /** Returns an instance with the tagged addresses that Consul adds, and assigns the missing ones. */
    NodeService tag(NodeService service) {
        Map<String, ServiceAddress> added = new TreeMap<>();
        String destination = CatalogTables.destination(service);
        if (!destination.isEmpty() && isSet(ENABLED)) {
            added.put(
                    ServiceVirtualIp.TAGGED_ADDRESS,
                    new ServiceAddress(assign(service.peerName(), destination), service.port()));
        }
        if (TerminatingGateways.isGateway(service) && service.peerName().isEmpty() && isSet(ENABLED_FOR_GATEWAYS)) {
            for (String name : GatewayLinks.listedNames(
                    FindEntries.get(transaction, GatewayLinks.TERMINATING, service.service()))) {
                added.put(ServiceVirtualIp.TAGGED_ADDRESS + ":" + name, new ServiceAddress(assign("", name), 0));
            }
        }
        if (added.isEmpty()) {
            return service;
        }
        if (service.taggedAddresses() != null) {
            service.taggedAddresses().forEach(added::putIfAbsent);
        }
        return NodeServiceBuilder.from(service)
                .taggedAddresses(Collections.unmodifiableMap(added))
                .build();
    }

    private String assign(String peer, String service) {
        ServiceVirtualIp assigned = VirtualIpStore.assign(transaction, peer, service);
        if (assigned == null) {
            throw new UnknownOutcomeException("a registration for which no virtual IP is left");
        }
        return release < OTHER_RANGES ? assigned.address() : inConsulsRange(assigned);
    }

    /**
     * Consul adds the offset to the start of a range that its configuration selects, so neither the log nor the
     * snapshot names it. The address of any other instance reveals it. Without one, the servers' address family is the
     * best guess. A wrong guess lasts only until the takeover, when Praetor sets the tagged addresses itself.
     *
     * <p>The other instance's current offset is of no use: a proxy that outlives its service keeps an address that
     * Consul has released.
     */
    private String inConsulsRange(ServiceVirtualIp assigned) {
        int offset = VirtualIpOffsets.decode(assigned.offset());
        TableReader<ServiceInstance> instances = transaction.table(CatalogTables.SERVICES);
        ServiceInstance sample =
                instances.rows(CatalogTables.SERVICES_BY_DESTINATION).first();
        if (sample != null && sample.service().taggedAddresses() != null) {
            ServiceAddress tagged = sample.service().taggedAddresses().get(ServiceVirtualIp.TAGGED_ADDRESS);
            if (tagged != null) {
                String address = VirtualIpRange.inRangeOf(
                        tagged.address(), Math.max(offset, VirtualIps.highestOffset(transaction)), offset);
                return Objects.requireNonNullElse(address, assigned.address());
            }
        }
        boolean ipv6 =
                instances
                        .rows(CatalogTables.SERVICES_BY_NAME)
                        .prefix(new KeyBuilder().name("consul").build())
                        .toList()
                        .stream()
                        .map(server -> CatalogReads.node(transaction, server.node()))
                        .anyMatch(node -> node != null && GoAddress.isIpv6(node.address()));
        return ipv6 ? VirtualIpRange.DEFAULT_IPV6.address(offset) : assigned.address();
    }

    /** Returns whether an instance's own name has an address, which deleting its last instance may release. */
    boolean hasAddress(NodeService service) {
        return VirtualIps.get(transaction, service.peerName(), service.service()) != null;
    }

    /** Releases the address of a service whose last instance was deleted, even if proxies remain. */
    void release(NodeService last) {
        if (isSet(ENABLED) && !hasEntry(last.service()) && !isBehindGateway(last)) {
            VirtualIpStore.release(transaction, last.peerName(), last.service());
        }
    }

    private boolean hasEntry(String service) {
        return release >= ENTRIES_KEEP_ADDRESSES
                && VirtualIpStore.ENTRY_KINDS.stream()
                        .anyMatch(kind -> FindEntries.get(transaction, kind, service) != null);
    }

    /**
     * Consul stores the links between gateways and services, but snapshots omit them. A wildcard adds and removes links,
     * even those of services that are also listed by name. Only an ordinary instance is then certain to have one.
     */
    private boolean isBehindGateway(NodeService last) {
        if (!isSet(ENABLED_FOR_GATEWAYS)) {
            return false;
        }
        if (!GatewayLinks.hasTerminatingWildcard(transaction)) {
            return FindEntries.ofKind(transaction, GatewayLinks.TERMINATING).stream()
                    .flatMap(entry -> GatewayLinks.listedNames(entry).stream())
                    .anyMatch(name -> Names.same(name, last.service()));
        }
        if (last.peerName().isEmpty()
                && last.kind().isEmpty()
                && CatalogTables.destination(last).isEmpty()) {
            return true;
        }
        throw new UnknownOutcomeException("the removal of a mesh service that a gateway's wildcard may link");
    }

    private boolean isSet(String key) {
        SystemMetadataEntry entry = SystemMetadata.get(transaction, key);
        return entry != null && !entry.value().isEmpty();
    }
}
