package dev.praetor.state.mesh;

import dev.praetor.model.central.PeeredServiceName;
import dev.praetor.model.mesh.ManualVirtualIpsResponse;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.Transaction;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces a service's manual virtual IPs and removes them from other services. Returns a
 * {@link ManualVirtualIpsResponse}.
 */
final class ApplyManualVirtualIps implements CommandHandler<ServiceVirtualIp> {

    @Override
    public Object apply(ServiceVirtualIp command, Transaction transaction) {
        PeeredServiceName name = command.service();
        ServiceVirtualIp target =
                VirtualIps.get(transaction, name.peer(), name.serviceName().name());
        if (target == null) {
            return new ManualVirtualIpsResponse(false, null);
        }
        List<String> addresses = manualIps(command);
        List<PeeredServiceName> unassigned = new ArrayList<>();
        List<ServiceVirtualIp> holders = transaction
                .table(VirtualIpTables.ASSIGNED)
                .rows(VirtualIpTables.WITH_MANUAL_IPS)
                .prefix(Scope.LOCAL.prefix())
                .toList();
        for (ServiceVirtualIp other : holders) {
            List<String> kept = manualIps(other).stream()
                    .filter(ip -> !addresses.contains(ip))
                    .toList();
            if (!other.service().equals(target.service()) && !kept.equals(manualIps(other))) {
                put(transaction, other, kept);
                unassigned.add(other.service());
            }
        }
        if (!addresses.equals(manualIps(target))) {
            put(transaction, target, addresses);
        }
        return new ManualVirtualIpsResponse(true, unassigned.isEmpty() ? null : List.copyOf(unassigned));
    }

    private static List<String> manualIps(ServiceVirtualIp row) {
        return row.manualIps() == null ? List.of() : row.manualIps();
    }

    private static void put(Transaction transaction, ServiceVirtualIp row, List<String> addresses) {
        RaftIndex indexes = new RaftIndex(row.raftIndex().createIndex(), transaction.index());
        transaction.put(
                VirtualIpTables.ASSIGNED,
                new ServiceVirtualIp(row.service(), row.offset(), addresses, row.ipv4(), row.ipv6(), indexes));
    }
}
