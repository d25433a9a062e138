package dev.praetor.agent.dns;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.base.go.GoHosts;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/** Parses recursor addresses (config.md section 3, {@code recursors}). */
final class RecursorAddress {

    private static final int DNS_PORT = 53;
    private static final int MAX_PORT = 0xFFFF;

    private RecursorAddress() {}

    /**
     * Parses {@code host}, {@code host:port}, {@code [v6]:port} or a bare IPv6 address. Blocks while resolving a host
     * name.
     *
     * @throws ConfigException with Consul's message, if the port is invalid or the host is unknown
     */
    static InetSocketAddress parse(String text) throws ConfigException {
        int colon = text.lastIndexOf(':');
        boolean hasPort = colon > 0 && (text.indexOf(':') == colon || text.charAt(colon - 1) == ']');
        String host = hasPort ? text.substring(0, colon) : text;
        String bare = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        int port = hasPort ? port(text.substring(colon + 1)) : DNS_PORT;
        try {
            return GoHosts.lookup(bare, port);
        } catch (UnknownHostException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    private static int port(String text) throws ConfigException {
        if (text.isEmpty()) {
            return DNS_PORT;
        }
        int port;
        try {
            port = Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw invalid("lookup tcp/" + text + ": unknown port");
        }
        if (port < 0 || port > MAX_PORT) {
            throw invalid("address " + text + ": invalid port");
        }
        return port == 0 ? DNS_PORT : port;
    }

    private static ConfigException invalid(String reason) {
        return new ConfigException("Invalid recursor address: " + reason);
    }
}
