package dev.praetor.envoy.common;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import java.util.List;

/** Builds Envoy's address messages. */
public final class Addresses {

    public static final String LOOPBACK = "127.0.0.1";
    public static final String IPV6_LOOPBACK = "::1";

    private static final int MAX_PORT = 65_535;

    private Addresses() {}

    /**
     * Returns the hosts of a listener for the local application. Each gets a listener of its own instead of an
     * additional address, so that IPv4 still works if Envoy cannot bind IPv6.
     */
    public static List<String> loopbacks(boolean ipv6) {
        return ipv6 ? List.of(LOOPBACK, IPV6_LOOPBACK) : List.of(LOOPBACK);
    }

    public static Message socket(String host, int port) {
        return Message.of("socket_address", Message.of("address", host).with("port_value", port));
    }

    /** Returns the address of a Unix socket. Mode 0 leaves its permissions to Envoy. */
    public static Message pipe(String path, int mode) {
        return Message.of("pipe", Message.of("path", path).with("mode", mode));
    }

    public static boolean isIp(String address) {
        return GoAddress.parse(address) != null;
    }

    /** Returns the CIDR range that contains only the given IP address. */
    public static Message singleIp(String ip) {
        return Message.of("address_prefix", ip).with("prefix_len", ip.contains(":") ? 128 : 32);
    }

    /** Returns a cluster with one fixed endpoint and no discovery type. */
    public static Message cluster(String name, Message address) {
        return cluster(name, address, List.of());
    }

    /** Like {@link #cluster(String, Message)}, with addresses that Envoy tries if it cannot connect to the first. */
    public static Message cluster(String name, Message address, List<Message> alternatives) {
        Message endpoint = Message.of("endpoint.address", address)
                .withIf(
                        !alternatives.isEmpty(),
                        "endpoint.additional_addresses",
                        alternatives.stream()
                                .map(alternative -> Message.of("address", alternative))
                                .toList());
        Message endpoints = Message.of("lb_endpoints", List.of(endpoint));
        return Message.of("name", name)
                .with("load_assignment", Message.of("cluster_name", name).with("endpoints", List.of(endpoints)));
    }

    /**
     * Checks a port.
     *
     * @throws UnavailableException with the name of the setting if the port is out of range
     */
    public static void requirePort(String setting, int port) {
        if (!isPort(port)) {
            throw UnavailableException.failed(setting + " " + port + " is not between 0 and " + MAX_PORT);
        }
    }

    /**
     * Checks the host of a listener.
     *
     * @throws UnavailableException with the name of the setting if Envoy cannot listen on the host
     */
    public static void requireIp(String setting, String host) {
        // An IPv6 address may have a zone.
        if (!isIp(host.contains(":") ? host.replaceFirst("%.+", "") : host)) {
            throw UnavailableException.failed(setting + " " + GoQuote.quote(host) + " is not an IP address");
        }
    }

    public static boolean isPort(int port) {
        return port >= 0 && port <= MAX_PORT;
    }
}
