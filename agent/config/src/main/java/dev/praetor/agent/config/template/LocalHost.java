package dev.praetor.agent.config.template;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A machine's addresses and default route. Immutable.
 *
 * @param addresses the addresses of all interfaces, up or down, in kernel order
 * @param defaultInterface the interface of the default IPv4 route, or empty
 */
public record LocalHost(List<InterfaceAddress> addresses, String defaultInterface) {

    private static final Path ROUTES = Path.of("/proc/self/net/route");

    /** The RTF_GATEWAY route flag. */
    private static final int GATEWAY = 2;

    /** Queries the operating system. Unavailable information is left empty. */
    public static LocalHost ofThisMachine() {
        List<InterfaceAddress> addresses = new ArrayList<>();
        try {
            List<NetworkInterface> interfaces = Collections.list(NetworkInterface.getNetworkInterfaces());
            interfaces.sort(Comparator.comparingInt(NetworkInterface::getIndex));
            for (NetworkInterface each : interfaces) {
                addresses.addAll(addresses(each));
            }
        } catch (SocketException e) {
            return new LocalHost(List.of(), "");
        }
        return new LocalHost(List.copyOf(addresses), readDefaultInterface());
    }

    /** The JDK lists the newest IPv4 address first and IPv6 before IPv4; the kernel does the reverse. */
    private static List<InterfaceAddress> addresses(NetworkInterface networkInterface) throws SocketException {
        Set<InterfaceFlag> flags = Collections.unmodifiableSet(flags(networkInterface));
        List<InterfaceAddress> ipv4 = new ArrayList<>();
        List<InterfaceAddress> ipv6 = new ArrayList<>();
        for (java.net.InterfaceAddress each : networkInterface.getInterfaceAddresses()) {
            IpPrefix subnet = IpPrefix.of(each.getAddress(), each.getNetworkPrefixLength());
            (each.getAddress() instanceof Inet4Address ? ipv4 : ipv6)
                    .add(new InterfaceAddress(networkInterface.getName(), flags, subnet));
        }
        List<InterfaceAddress> all = new ArrayList<>(ipv4.reversed());
        all.addAll(ipv6);
        return all;
    }

    private static Set<InterfaceFlag> flags(NetworkInterface networkInterface) throws SocketException {
        Set<InterfaceFlag> flags = EnumSet.noneOf(InterfaceFlag.class);
        if (networkInterface.isUp()) {
            flags.add(InterfaceFlag.UP);
        }
        if (networkInterface.isLoopback()) {
            flags.add(InterfaceFlag.LOOPBACK);
        } else {
            flags.add(networkInterface.isPointToPoint() ? InterfaceFlag.POINT_TO_POINT : InterfaceFlag.BROADCAST);
        }
        if (networkInterface.supportsMulticast()) {
            flags.add(InterfaceFlag.MULTICAST);
        }
        return flags;
    }

    private static String readDefaultInterface() {
        try {
            return interfaceOfDefaultRoute(Files.readAllLines(ROUTES));
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns the interface of the first default gateway route in the kernel's routing table. */
    static String interfaceOfDefaultRoute(List<String> routes) {
        for (String route : routes) {
            String[] words = route.strip().split("\\s+", -1);
            if (words.length > 7
                    && words[1].equals("00000000")
                    && words[7].equals("00000000")
                    && (Integer.parseInt(words[3], 16) & GATEWAY) != 0) {
                return words[0];
            }
        }
        return "";
    }
}
