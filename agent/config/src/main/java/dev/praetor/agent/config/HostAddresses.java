package dev.praetor.agent.config;

import dev.praetor.agent.config.template.InterfaceAddress;
import dev.praetor.agent.config.template.InterfaceFlag;
import dev.praetor.agent.config.template.IpPrefix;
import dev.praetor.agent.config.template.LocalHost;
import dev.praetor.base.socket.Subnet;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Detects the advertise address when none is configured (config.md section 1). Immutable. */
public record HostAddresses(LocalHost machine) {

    /** Reads the addresses from the operating system. */
    public static HostAddresses ofThisMachine() {
        return new HostAddresses(LocalHost.ofThisMachine());
    }

    /**
     * Returns this machine's only private IPv4 address.
     *
     * @throws ConfigException if there is not exactly one
     */
    String onlyPrivate() throws ConfigException {
        List<String> found = matching(each -> isPrivate4(each) && !isLoopback(each));
        if (found.isEmpty() && activeAddresses().stream().allMatch(HostAddresses::isLoopback)) {
            found = matching(each -> each.subnet().inetAddress() instanceof Inet4Address);
        }
        return only(found, "private IPv4");
    }

    /**
     * The only public IPv6 address of this machine.
     *
     * @throws ConfigException when there is none or more than one
     */
    String onlyPublicIpv6() throws ConfigException {
        return only(matching(HostAddresses::isPublic6), "public IPv6");
    }

    /**
     * Returns a previous address if detection still finds it, or else the only detected address in its subnet. Returns
     * null if there is neither.
     */
    @Nullable
    String successorOf(InetAddress previous, boolean ipv4) {
        Predicate<InterfaceAddress> detected = each -> !isLoopback(each) && (ipv4 ? isPrivate4(each) : isPublic6(each));
        List<String> found =
                matching(detected.and(each -> each.subnet().inetAddress().equals(previous)));
        if (found.isEmpty()) {
            found = matching(detected.and(each ->
                    new Subnet(each.subnet().inetAddress(), each.subnet().prefix()).contains(previous)));
        }
        return found.size() == 1 ? found.getFirst() : null;
    }

    private static String only(List<String> found, String kind) throws ConfigException {
        if (found.isEmpty()) {
            throw new ConfigException("No " + kind + " address found");
        }
        if (found.size() > 1) {
            throw new ConfigException(
                    "Multiple " + kind + " addresses found. Please configure one with 'bind' and/or 'advertise'.");
        }
        return found.getFirst();
    }

    /** Returns the addresses of the interfaces that are up. */
    private List<InterfaceAddress> activeAddresses() {
        return machine.addresses().stream()
                .filter(each -> each.flags().contains(InterfaceFlag.UP))
                .toList();
    }

    private List<String> matching(Predicate<InterfaceAddress> filter) {
        return activeAddresses().stream()
                .filter(filter)
                .map(InterfaceAddress::subnet)
                .map(IpPrefix::address)
                .toList();
    }

    private static boolean isLoopback(InterfaceAddress address) {
        return address.flags().contains(InterfaceFlag.LOOPBACK);
    }

    private static boolean isPrivate4(InterfaceAddress candidate) {
        InetAddress address = candidate.subnet().inetAddress();
        byte[] b = address.getAddress();
        int first = b[0] & 0xff;
        int second = b[1] & 0xff;
        return address instanceof Inet4Address
                && (first == 10
                        || first == 127
                        || (first == 100 && second >= 64 && second < 128)
                        || (first == 169 && second == 254)
                        || (first == 172 && second >= 16 && second < 32)
                        || (first == 192 && second == 168)
                        || (first == 192 && second == 0 && (b[2] == 0 || b[2] == 2)));
    }

    private static boolean isPublic6(InterfaceAddress candidate) {
        InetAddress address = candidate.subnet().inetAddress();
        byte[] b = address.getAddress();
        int first = b[0] & 0xff;
        boolean documentation = first == 0x20 && b[1] == 0x01 && b[2] == 0x0d && (b[3] & 0xff) == 0xb8;
        return !(address instanceof Inet4Address)
                && !address.isLoopbackAddress()
                && !address.isLinkLocalAddress()
                && !address.isSiteLocalAddress()
                && (first & 0xfe) != 0xfc
                && !documentation;
    }
}
