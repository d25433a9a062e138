package dev.praetor.state.mesh;

import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.mesh.EnableVirtualIpsRequest;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.gateway.GatewayLinks;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Enables virtual IPs and assigns them to existing instances and config entries, oldest first. Repeat the command until
 * {@link VirtualIps#isComplete}. Returns nothing.
 */
final class ApplyEnableVirtualIps implements CommandHandler<EnableVirtualIpsRequest> {

    /** An instance or config entry that lacks its address. */
    private record Missing(long createIndex, Runnable assign) {}

    @Override
    public @Nullable Object apply(EnableVirtualIpsRequest command, Transaction transaction) {
        if (VirtualIps.isComplete(transaction)) {
            return null;
        }
        List<Missing> missing = new ArrayList<>();
        addEntries(transaction, missing);
        addInstances(transaction, missing);
        missing.sort(Comparator.comparingLong(Missing::createIndex));
        transaction.put(VirtualIpTables.STATUS, missing.size() <= command.limit());
        int before = transaction.changes().size();
        missing.stream()
                .limit(Math.max(0, command.limit()))
                .forEach(each -> each.assign().run());
        if (transaction.changes().size() == before) {
            // No address is left, so repeating the command would not help.
            transaction.put(VirtualIpTables.STATUS, true);
        }
        if (VirtualIps.isComplete(transaction)) {
            FindEntries.ofKind(transaction, GatewayLinks.TERMINATING)
                    .forEach(gateway -> GatewayVirtualIps.update(transaction, gateway.name()));
        }
        return null;
    }

    private static void addEntries(Transaction transaction, List<Missing> missing) {
        for (String kind : VirtualIpStore.ENTRY_KINDS) {
            for (ConfigEntry entry : FindEntries.ofKind(transaction, kind)) {
                if (VirtualIpStore.hasVirtualIp(entry) && VirtualIps.get(transaction, entry.name()) == null) {
                    missing.add(new Missing(
                            entry.raftIndex().createIndex(), () -> VirtualIpStore.assign(transaction, entry.name())));
                }
            }
        }
    }

    private static void addInstances(Transaction transaction, List<Missing> missing) {
        for (ServiceInstance instance : MeshInstances.all(transaction)) {
            if (!hasAddress(transaction, instance.service())) {
                missing.add(
                        new Missing(instance.service().raftIndex().createIndex(), () -> tag(transaction, instance)));
            }
        }
    }

    private static boolean hasAddress(StateReader state, NodeService service) {
        ServiceVirtualIp assigned = VirtualIps.get(state, CatalogTables.destination(service));
        Map<String, ServiceAddress> addresses = service.taggedAddresses();
        return assigned != null
                && addresses != null
                && new ServiceAddress(assigned.address(), service.port())
                        .equals(addresses.get(ServiceVirtualIp.TAGGED_ADDRESS));
    }

    private static void adoptAddress(Transaction transaction, NodeService service) {
        ServiceVirtualIp row = VirtualIps.get(transaction, CatalogTables.destination(service));
        Map<String, ServiceAddress> addresses = service.taggedAddresses();
        ServiceAddress tagged = addresses == null ? null : addresses.get(ServiceVirtualIp.TAGGED_ADDRESS);
        if (row != null && tagged != null) {
            ServiceVirtualIp adopted = VirtualIpRanges.of(transaction).adopt(row, tagged.address());
            if (!adopted.equals(row)) {
                transaction.put(VirtualIpTables.ASSIGNED, adopted);
            }
        }
    }

    private static void tag(Transaction transaction, ServiceInstance instance) {
        adoptAddress(transaction, instance.service());
        NodeService tagged = VirtualIpStore.withAddress(transaction, instance.service());
        if (!tagged.equals(instance.service())) {
            RaftIndex indexes = new RaftIndex(tagged.raftIndex().createIndex(), transaction.index());
            transaction.put(
                    CatalogTables.SERVICES,
                    new ServiceInstance(
                            instance.node(),
                            NodeServiceBuilder.from(tagged).raftIndex(indexes).build()));
        }
    }
}
