package dev.praetor.state.mesh;

import dev.praetor.model.mesh.FreeVirtualIp;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.mesh.VirtualIpOffsets;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads virtual IPs, on a snapshot or within a transaction. */
public final class VirtualIps {

    private static final char SUBJECT = 'v';

    private VirtualIps() {}

    /** Returns the virtual IPs of a local service, or null if it has none. */
    public static @Nullable ServiceVirtualIp get(StateReader state, String service) {
        return get(state, "", service);
    }

    public static @Nullable ServiceVirtualIp get(StateReader state, String peer, String service) {
        return state.table(VirtualIpTables.ASSIGNED).rows().get(VirtualIpTables.key(peer, service));
    }

    /** Returns the highest offset that was ever assigned, or 0. */
    public static int highestOffset(StateReader state) {
        FreeVirtualIp counter = state.table(VirtualIpTables.FREE).rows().get(VirtualIpTables.freeKey(true));
        return counter == null ? 0 : VirtualIpOffsets.decode(counter.offset());
    }

    /** Returns the interest in one service's virtual IPs. */
    public static Interest interest(String service) {
        return new Interest.Subject(Scope.LOCAL, SUBJECT, Names.lower(service));
    }

    /** Returns whether catalog and config entry commands assign and release virtual IPs. */
    public static boolean isEnabled(StateReader state) {
        return state.table(VirtualIpTables.STATUS).rows().size() > 0;
    }

    /** Returns whether virtual IPs are enabled and every earlier registration has its address. */
    public static boolean isComplete(StateReader state) {
        return Boolean.TRUE.equals(state.table(VirtualIpTables.STATUS).rows().first());
    }

    /** Returns whether the cluster uses the mesh but has not finished enabling virtual IPs. */
    public static boolean needsEnabling(StateReader state) {
        return !isComplete(state)
                && (state.table(CatalogTables.SERVICES)
                                        .rows(CatalogTables.SERVICES_BY_DESTINATION)
                                        .size()
                                > 0
                        || CaTables.config(state) != null
                        || isEnabled(state)
                        || highestOffset(state) > 0
                        || !TerminatingGateways.configured(state).isEmpty());
    }

    /** Returns the names of the local services that have a virtual IP. */
    static List<String> serviceNames(StateReader state) {
        return state
                .table(VirtualIpTables.ASSIGNED)
                .rows()
                .prefix(new KeyBuilder().name("").build())
                .toList()
                .stream()
                .map(row -> row.service().serviceName().name())
                .filter(name -> !name.equals("*"))
                .toList();
    }
}
