package dev.praetor.server.peering;

import dev.praetor.base.go.GoHostPort;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.peering.Peering;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListServiceInstances;
import dev.praetor.state.catalog.MeshGateways;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the addresses through which clusters reach each other's servers. Pure. */
public final class PeerAddresses {

    private PeerAddresses() {}

    /** Returns whether the {@code mesh} entry sets {@code PeerThroughMeshGateways}. */
    public static boolean throughGateways(StateReader state) {
        return FindEntries.get(state, MeshConfigEntry.KIND, MeshConfigEntry.KIND) instanceof MeshConfigEntry mesh
                && mesh.peering() != null
                && mesh.peering().peerThroughMeshGateways();
    }

    /**
     * Returns the addresses that peers dial: the WAN addresses of the gateways, or of the servers' gRPC TLS ports. May
     * be empty.
     */
    public static List<String> advertised(StateSnapshot state) {
        if (throughGateways(state)) {
            return gateways(state, true);
        }
        List<String> addresses = new ArrayList<>();
        for (ServiceNode server :
                new ListServiceInstances("consul", false).run(state).value()) {
            String port =
                    server.serviceMeta() == null ? null : server.serviceMeta().get("grpc_tls_port");
            if (port != null && !port.startsWith("-") && !port.equals("0")) {
                String wan = server.taggedAddresses() == null
                        ? ""
                        : server.taggedAddresses().getOrDefault("wan", "");
                addresses.add(GoHostPort.join(wan.isEmpty() ? server.address() : wan, port));
            }
        }
        return addresses;
    }

    /**
     * Returns the addresses to try for a dialing peering. The local gateways come first if they carry peering traffic.
     */
    public static List<String> toDial(StateSnapshot state, Peering peering) {
        return throughGateways(state)
                ? Stream.concat(gateways(state, false).stream(), peering.dialAddresses().stream())
                        .toList()
                : peering.dialAddresses();
    }

    private static List<String> gateways(StateSnapshot state, boolean wan) {
        return MeshGateways.in(state).stream()
                .map(gateway ->
                        address(Objects.requireNonNull(gateway.node()), Objects.requireNonNull(gateway.service()), wan))
                .toList();
    }

    private static String address(Node node, NodeService service, boolean wan) {
        ServiceAddress tagged = wan && service.taggedAddresses() != null
                ? service.taggedAddresses().get("wan")
                : null;
        String host = tagged == null ? service.address() : tagged.address();
        if (host.isEmpty()) {
            host = wan && node.taggedAddresses() != null
                    ? node.taggedAddresses().getOrDefault("wan", node.address())
                    : node.address();
        }
        return GoHostPort.join(host, tagged == null || tagged.port() == 0 ? service.port() : tagged.port());
    }
}
