package dev.praetor.envoy.outbound;

import dev.praetor.base.go.GoAddress;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.resource.Manifest;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Collects the filter chains of a transparent proxy's listener. Envoy rejects the whole listener if two of them match
 * the same connection, so an address goes to the first upstream that claims it.
 */
final class Captures {

    private record Claim(String address, int port) {}

    private final ListenerOptions options;
    private final Manifest.Builder manifest;
    private final List<Capture> captures = new ArrayList<>();
    private final Map<Claim, String> owners = new HashMap<>();

    Captures(ListenerOptions options, Manifest.Builder manifest) {
        this.options = options;
        this.manifest = manifest;
    }

    /** Captures connections to any of the addresses that are IP addresses. Port 0 stands for all ports. */
    void addIps(List<String> addresses, int port, UpstreamFilter filter) {
        List<String> ips = new ArrayList<>();
        for (String address : addresses) {
            InetAddress ip = GoAddress.parse(address);
            if (ip != null && claim(GoAddress.text(ip), port, filter)) {
                ips.add(GoAddress.text(ip));
            }
        }
        if (!ips.isEmpty()) {
            captures.add(new Capture(ips.stream().sorted().toList(), "", port, filter, options));
        }
    }

    /** Captures TLS connections to a host name, or all connections to the port if the name is empty. */
    void addServerName(String serverName, int port, UpstreamFilter filter) {
        if (claim(serverName.toLowerCase(Locale.ROOT), port, filter)) {
            captures.add(new Capture(List.of(), serverName, port, filter, options));
        }
    }

    List<Capture> sorted() {
        return captures.stream().sorted(Capture.ORDER).toList();
    }

    private boolean claim(String address, int port, UpstreamFilter filter) {
        String owner = owners.putIfAbsent(new Claim(address, port), filter.statName());
        if (owner != null && !owner.equals(filter.statName())) {
            manifest.warn("transparent proxy: " + owner + " and " + filter.statName() + " both have the address "
                    + address + "; the first gets the traffic");
        }
        return owner == null;
    }
}
