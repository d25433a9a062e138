package dev.praetor.base.proxy;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.socket.Subnet;
import java.net.IDN;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The hosts that bypass the proxy: this machine and the comma-separated entries of {@code NO_PROXY}. An entry is an IP
 * address, a network such as {@code 10.0.0.0/8}, a domain with its subdomains ({@code example.com}), only the
 * subdomains ({@code .example.com}), or {@code *} for all hosts. Addresses and domains may have a port. Immutable.
 */
final class NoProxyList {

    /** An entry of the list. */
    private interface Entry {
        boolean matches(String host, int port, @Nullable InetAddress address);
    }

    private final List<Entry> entries;

    private NoProxyList(List<Entry> entries) {
        this.entries = List.copyOf(entries);
    }

    static NoProxyList parse(String list) {
        List<Entry> entries = new ArrayList<>();
        for (String item : list.split(",", -1)) {
            Entry entry = entry(item.strip().toLowerCase(Locale.ROOT));
            if (entry != null) {
                entries.add(entry);
            }
        }
        return new NoProxyList(entries);
    }

    private static @Nullable Entry entry(String item) {
        if (item.equals("*")) {
            return (host, port, address) -> true;
        }
        Subnet subnet = Subnet.parse(item);
        if (subnet != null) {
            return (host, port, address) -> address != null && subnet.contains(address);
        }
        String name = item;
        String expectedPort = "";
        try {
            GoHostPort pair = GoHostPort.split(item);
            name = pair.host();
            expectedPort = pair.port();
        } catch (GoParseException noPort) {
            // The entry has no port.
        }
        if (name.isEmpty()) {
            return null;
        }
        InetAddress expected = GoAddress.parse(name);
        return expected == null ? domainEntry(name, expectedPort) : addressEntry(expected, expectedPort);
    }

    private static Entry addressEntry(InetAddress expected, String expectedPort) {
        return (host, port, address) -> expected.equals(address) && portMatches(expectedPort, port);
    }

    private static Entry domainEntry(String name, String expectedPort) {
        String pattern = ascii(name.startsWith("*.") ? name.substring(1) : name);
        boolean subdomainsOnly = pattern.startsWith(".");
        String suffix = subdomainsOnly ? pattern : "." + pattern;
        return (host, port, address) -> address == null
                && (host.endsWith(suffix) || (!subdomainsOnly && host.equals(pattern)))
                && portMatches(expectedPort, port);
    }

    private static boolean portMatches(String expectedPort, int port) {
        return expectedPort.isEmpty() || expectedPort.equals(Integer.toString(port));
    }

    /** Whether a host bypasses the proxy. */
    boolean contains(String host, int port) {
        int zone = host.indexOf('%');
        InetAddress address = GoAddress.parse(zone < 0 ? host : host.substring(0, zone));
        if (host.equals("localhost") || (address != null && address.isLoopbackAddress())) {
            return true;
        }
        String name = address == null ? ascii(host.strip().toLowerCase(Locale.ROOT)) : host;
        return entries.stream().anyMatch(entry -> entry.matches(name, port, address));
    }

    private static String ascii(String name) {
        if (name.chars().allMatch(character -> character < 0x80)) {
            return name;
        }
        try {
            return IDN.toASCII(name);
        } catch (IllegalArgumentException noName) {
            return name;
        }
    }
}
