package dev.praetor.mesh.source;

import dev.praetor.base.Lists;
import dev.praetor.base.socket.HostPort;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.peering.Peering;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reduces peering data to the inputs of mesh gateways. Pure. */
public final class PeerInputs {

    private PeerInputs() {}

    /** Inverts the exported services of each peer. */
    public static Map<String, List<String>> peersByService(@Nullable Map<String, List<ServiceName>> exports) {
        Map<String, List<String>> peers = new HashMap<>();
        if (exports != null) {
            new TreeMap<>(exports)
                    .forEach((peer, services) -> Lists.orEmpty(services)
                            .forEach(service -> peers.merge(service.name(), List.of(peer), Lists::concat)));
        }
        return Map.copyOf(peers);
    }

    /**
     * Includes peerings that are being deleted, because the dialer still has to tell the peer. Of several peerings with
     * one cluster, the latest has the current addresses.
     */
    public static Map<String, List<ServiceAddress>> addressesByServerName(List<Peering> peerings) {
        Map<String, List<ServiceAddress>> addresses = new HashMap<>();
        peerings.stream()
                .filter(Peering::dials)
                .sorted(Comparator.comparing(Peering::isLive).thenComparingLong(Peering::modifyIndex))
                .forEach(peering -> addresses.put(
                        peering.peerServerName().toLowerCase(Locale.ROOT),
                        peering.dialAddresses().stream()
                                .flatMap(PeerInputs::parse)
                                .toList()));
        return Map.copyOf(addresses);
    }

    private static Stream<ServiceAddress> parse(String address) {
        try {
            HostPort parsed = HostPort.parse(address);
            return Stream.of(new ServiceAddress(parsed.host(), parsed.port()));
        } catch (IOException _) {
            return Stream.empty(); // The dialer reports it.
        }
    }
}
