package dev.praetor.state.mesh;

import dev.praetor.base.memory.Budget;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.gateway.GatewayLinks;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives the services that a terminating gateway lists a virtual IP, and publishes them as the gateway's tagged
 * addresses. Runs on the apply thread, once virtual IPs are enabled.
 */
public final class GatewayVirtualIps {

    private static final String TAG_PREFIX = ServiceVirtualIp.TAGGED_ADDRESS + ":";

    /** The approximate size of a tagged address without its name. */
    private static final int ADDRESS_BYTES = 192;

    private GatewayVirtualIps() {}

    /** Charges the addresses that writing an entry would copy to the gateway's instances. Thread-safe. */
    public static void charge(StateReader state, TerminatingGatewayConfigEntry entry, Budget budget) {
        long instances = TerminatingGateways.instances(state, entry.name()).size();
        GatewayLinks.listedNames(entry).forEach(name -> budget.charge(instances * (ADDRESS_BYTES + name.length())));
    }

    /** Returns an error if the services that an entry adds would not all get an address, or else an empty string. */
    public static String shortage(StateReader state, TerminatingGatewayConfigEntry entry) {
        Set<String> seen = new HashSet<>();
        GatewayLinks.listedNames(FindEntries.get(state, GatewayLinks.TERMINATING, entry.name()))
                .forEach(name -> seen.add(Names.lower(name)));
        return VirtualIpRanges.of(state)
                .shortage(GatewayLinks.listedNames(entry).stream()
                        .filter(name -> seen.add(Names.lower(name)) && VirtualIps.get(state, name) == null)
                        .toList());
    }

    /** Returns a gateway instance with the addresses of its services, which are assigned if needed. */
    static NodeService withAddresses(Transaction transaction, NodeService gateway) {
        return withAddresses(gateway, assignAll(transaction, gateway.service()));
    }

    private static Map<String, ServiceAddress> assignAll(Transaction transaction, String gateway) {
        Map<String, ServiceAddress> addresses = new TreeMap<>();
        boolean full = false;
        for (String service :
                GatewayLinks.listedNames(FindEntries.get(transaction, GatewayLinks.TERMINATING, gateway))) {
            ServiceVirtualIp assigned =
                    full ? VirtualIps.get(transaction, service) : VirtualIpStore.assign(transaction, service);
            // Each search of a full range reads all of it.
            full |= assigned == null;
            if (assigned != null) {
                addresses.put(TAG_PREFIX + service, new ServiceAddress(assigned.address(), 0));
            }
        }
        return addresses;
    }

    private static NodeService withAddresses(NodeService gateway, Map<String, ServiceAddress> assigned) {
        Map<String, ServiceAddress> before = Objects.requireNonNullElse(gateway.taggedAddresses(), Map.of());
        Map<String, ServiceAddress> addresses = new TreeMap<>(before);
        addresses.keySet().removeIf(tag -> tag.startsWith(TAG_PREFIX));
        addresses.putAll(assigned);
        return addresses.equals(before)
                ? gateway
                : NodeServiceBuilder.from(gateway)
                        .taggedAddresses(Collections.unmodifiableMap(addresses))
                        .build();
    }

    /** Assigns the addresses of a gateway's services and updates its instances. */
    static void update(Transaction transaction, String gateway) {
        Map<String, ServiceAddress> assigned = assignAll(transaction, gateway);
        for (ServiceInstance instance : TerminatingGateways.instances(transaction, gateway)) {
            NodeService tagged = withAddresses(instance.service(), assigned);
            if (!tagged.equals(instance.service())) {
                // Consul also replaces missing tags and metadata with empty ones here.
                NodeService updated = NodeServiceBuilder.from(tagged)
                        .tags(Objects.requireNonNullElse(tagged.tags(), List.of()))
                        .meta(Objects.requireNonNullElse(tagged.meta(), Map.of()))
                        .raftIndex(new RaftIndex(tagged.raftIndex().createIndex(), transaction.index()))
                        .build();
                transaction.put(CatalogTables.SERVICES, new ServiceInstance(instance.node(), updated));
            }
        }
    }

    /** The services that terminating gateways list by name. Collected on first use, and valid for one command. */
    static final class Listed {

        private @Nullable Set<String> names;

        boolean contains(StateReader state, String service) {
            if (names == null) {
                names = FindEntries.ofKind(state, GatewayLinks.TERMINATING).stream()
                        .flatMap(entry -> GatewayLinks.listedNames(entry).stream())
                        .map(Names::lower)
                        .collect(Collectors.toSet());
            }
            return names.contains(Names.lower(service));
        }
    }
}
