package dev.praetor.agent.config.template;

import dev.praetor.base.go.GoQuote;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Matches addresses by flags such as {@code "up|forwardable"}. As in go-sockaddr, an address matches if its interface
 * has all the named flags, or if it has any of the named address properties. {@code down} only cancels {@code up}.
 * Immutable.
 */
final class FlagFilter implements Predicate<InterfaceAddress> {

    private final Set<InterfaceFlag> flags = EnumSet.noneOf(InterfaceFlag.class);
    private final List<Predicate<IpPrefix>> properties = new ArrayList<>();
    private boolean checksInterfaceFlags;

    FlagFilter(SpecialNetworks special, String names) throws TemplateException {
        for (String name : names.toLowerCase(Locale.ROOT).split("\\|", -1)) {
            switch (name) {
                case "up" -> flag(InterfaceFlag.UP);
                case "broadcast" -> flag(InterfaceFlag.BROADCAST);
                case "point-to-point" -> flag(InterfaceFlag.POINT_TO_POINT);
                case "down" -> {
                    checksInterfaceFlags = true;
                    flags.remove(InterfaceFlag.UP);
                }
                case "loopback" -> {
                    flag(InterfaceFlag.LOOPBACK);
                    property(InetAddress::isLoopbackAddress);
                }
                case "multicast" -> {
                    flag(InterfaceFlag.MULTICAST);
                    property(InetAddress::isMulticastAddress);
                }
                case "forwardable" -> properties.add(special::isForwardable);
                case "unspecified" -> property(InetAddress::isAnyLocalAddress);
                case "link-local unicast" -> property(InetAddress::isLinkLocalAddress);
                case "link-local multicast" -> property(InetAddress::isMCLinkLocal);
                case "interface-local multicast" -> property(InetAddress::isMCNodeLocal);
                case "global unicast" -> property(FlagFilter::isGlobalUnicast);
                default -> throw new TemplateException("Unknown interface flag: " + GoQuote.quote(name));
            }
        }
    }

    private void flag(InterfaceFlag flag) {
        checksInterfaceFlags = true;
        flags.add(flag);
    }

    private void property(Predicate<InetAddress> property) {
        properties.add(subnet -> property.test(subnet.inetAddress()));
    }

    private static boolean isGlobalUnicast(InetAddress address) {
        return !address.isLoopbackAddress()
                && !address.isMulticastAddress()
                && !address.isAnyLocalAddress()
                && !address.isLinkLocalAddress()
                && !address.getHostAddress().equals("255.255.255.255");
    }

    @Override
    public boolean test(InterfaceAddress address) {
        return (checksInterfaceFlags && address.flags().containsAll(flags))
                || properties.stream().anyMatch(property -> property.test(address.subnet()));
    }
}
