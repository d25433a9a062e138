package dev.praetor.state.mesh;

import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.central.PeeredServiceName;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import dev.praetor.model.mesh.FreeVirtualIp;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.mesh.VirtualIpOffsets;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.gateway.GatewayLinks;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.TableReader;
import dev.praetor.state.table.Transaction;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Assigns and releases virtual IPs within a transaction (semantics.md 4.7 and 12.10). It changes nothing until virtual
 * IPs are enabled, so that the log entries before that keep their outcome. Runs on the apply thread.
 */
public final class VirtualIpStore {

    /** The kinds of config entry that give their service a virtual IP. */
    public static final List<String> ENTRY_KINDS =
            List.of("service-defaults", "service-intentions", "service-resolver", "service-router", "service-splitter");

    private VirtualIpStore() {}

    /**
     * Like {@link #withAddress}, for a registration.
     *
     * @throws CommandRejectedException before any write, if a configured range has no address for a proxy or native
     *     instance
     */
    public static NodeService withRequiredAddress(Transaction transaction, NodeService service) {
        NodeService tagged = withAddress(transaction, service);
        String destination = CatalogTables.destination(service);
        if (!destination.isEmpty()
                && !TerminatingGateways.isGateway(service)
                && VirtualIps.get(transaction, destination) == null) {
            String error = VirtualIpRanges.of(transaction).shortage(List.of(destination));
            if (!error.isEmpty()) {
                throw new CommandRejectedException(error);
            }
        }
        return tagged;
    }

    /**
     * Returns an instance with its virtual IP as a tagged address, if it is a proxy or native. Assigns one if needed.
     */
    static NodeService withAddress(Transaction transaction, NodeService service) {
        if (TerminatingGateways.isGateway(service) && VirtualIps.isEnabled(transaction)) {
            return GatewayVirtualIps.withAddresses(transaction, service);
        }
        String destination = CatalogTables.destination(service);
        if (destination.isEmpty() || !VirtualIps.isEnabled(transaction)) {
            return service;
        }
        ServiceVirtualIp assigned = assign(transaction, destination);
        if (assigned == null) {
            return service;
        }
        Map<String, ServiceAddress> addresses = new TreeMap<>();
        if (service.taggedAddresses() != null) {
            addresses.putAll(service.taggedAddresses());
        }
        addresses.put(ServiceVirtualIp.TAGGED_ADDRESS, new ServiceAddress(assigned.address(), service.port()));
        return NodeServiceBuilder.from(service)
                .taggedAddresses(Collections.unmodifiableMap(addresses))
                .build();
    }

    /** Assigns addresses to the config entries that the current command wrote, and releases those it left unused. */
    public static void afterCommand(Transaction transaction) {
        if (!VirtualIps.isEnabled(transaction)) {
            return;
        }
        List<Change<?>> changes = transaction.changes();
        int written = changes.size();
        GatewayVirtualIps.Listed listed = new GatewayVirtualIps.Listed();
        for (int position = 0; position < written; position++) {
            Change<?> change = changes.get(position);
            if (change.row() instanceof TerminatingGatewayConfigEntry gateway) {
                GatewayVirtualIps.update(transaction, gateway.name());
                GatewayLinks.listedNames((ConfigEntry) change.before())
                        .forEach(name -> releaseIfUnused(transaction, listed, name));
            } else if (change.after() instanceof ConfigEntry entry && hasVirtualIp(entry)) {
                assign(transaction, entry.name());
            } else if (change.before() instanceof ConfigEntry entry && hasVirtualIp(entry)) {
                releaseIfUnused(transaction, listed, entry.name());
            } else if (change.before() instanceof ServiceInstance instance) {
                releaseIfUnused(transaction, listed, instance.service().service());
                releaseIfUnused(transaction, listed, CatalogTables.destination(instance.service()));
            }
        }
    }

    static boolean hasVirtualIp(ConfigEntry entry) {
        return ENTRY_KINDS.contains(entry.kind())
                && !entry.name().isEmpty()
                && !entry.name().contains("*");
    }

    /** Returns the service's row, which is created if needed, or null if no address is left. */
    static @Nullable ServiceVirtualIp assign(Transaction transaction, String service) {
        return assign(transaction, "", service);
    }

    /** Like {@link #assign(Transaction, String)}, for a peer's service. */
    public static @Nullable ServiceVirtualIp assign(Transaction transaction, String peer, String service) {
        ServiceVirtualIp present = VirtualIps.get(transaction, peer, service);
        if (present != null) {
            return present;
        }
        FreeVirtualIp next = nextOffset(transaction);
        if (next == null) {
            return null;
        }
        VirtualIpRanges ranges = VirtualIpRanges.of(transaction);
        int offset = VirtualIpOffsets.decode(next.offset());
        String ipv4 = ranges.pickIpv4(offset);
        String ipv6 = ranges.pickIpv6(offset);
        if (ipv4 == null || ipv6 == null) {
            return null;
        }
        if (next.isCounter()) {
            transaction.put(VirtualIpTables.FREE, next);
        } else {
            transaction.remove(VirtualIpTables.FREE, VirtualIpTables.freeKey(false));
        }
        ServiceVirtualIp row = new ServiceVirtualIp(
                new PeeredServiceName(new ServiceName(service), peer),
                next.offset(),
                null,
                ipv4,
                ipv6,
                new RaftIndex(transaction.index(), transaction.index()));
        transaction.put(VirtualIpTables.ASSIGNED, row);
        return row;
    }

    /** Returns the released offset, or else the counter's next value, or null if there is neither. */
    private static @Nullable FreeVirtualIp nextOffset(StateReader state) {
        FreeVirtualIp released = state.table(VirtualIpTables.FREE).rows().get(VirtualIpTables.freeKey(false));
        if (released != null) {
            return released;
        }
        int highest = VirtualIps.highestOffset(state);
        return highest >= VirtualIpOffsets.MAX ? null : new FreeVirtualIp(VirtualIpOffsets.encode(highest + 1), true);
    }

    private static void releaseIfUnused(Transaction transaction, GatewayVirtualIps.Listed listed, String service) {
        if (VirtualIps.get(transaction, service) != null
                && !isUsed(transaction, service)
                && !listed.contains(transaction, service)) {
            release(transaction, "", service);
        }
    }

    /** Releases a service's address, if it has one. */
    public static void release(Transaction transaction, String peer, String service) {
        ServiceVirtualIp row = transaction.remove(VirtualIpTables.ASSIGNED, VirtualIpTables.key(peer, service));
        if (row != null) {
            transaction.put(VirtualIpTables.FREE, new FreeVirtualIp(row.offset(), false));
        }
    }

    private static boolean isUsed(StateReader state, String service) {
        byte[] prefix = new KeyBuilder().name(service).build();
        TableReader<ServiceInstance> instances = state.table(CatalogTables.SERVICES);
        return instances.rows(CatalogTables.SERVICES_BY_NAME).hasPrefix(prefix)
                || instances.rows(CatalogTables.SERVICES_BY_DESTINATION).hasPrefix(prefix)
                || ENTRY_KINDS.stream().anyMatch(kind -> FindEntries.get(state, kind, service) != null);
    }
}
