package dev.praetor.agent.config.template;

import dev.praetor.base.go.GoQuote;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The address attributes available to {@code attr} and {@code join}. Pure. */
final class Attributes {

    private Attributes() {}

    static String of(InterfaceAddress address, String name) throws TemplateException {
        IpPrefix subnet = address.subnet();
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "name" -> address.interfaceName();
            case "flags" -> address.flagsText();
            case "address", "host" -> subnet.address();
            case "binary" -> padded(subnet, 2, subnet.width());
            case "hex" -> padded(subnet, 16, subnet.width() / 4);
            case "first_usable" -> subnet.firstUsable().address();
            case "last_usable" -> subnet.lastUsable().address();
            case "mask_bits" -> Integer.toString(subnet.prefix());
            case "netmask" -> subnet.mask().address();
            case "network" -> subnet.first().address();
            case "octets" -> octets(subnet.bytes());
            case "port" -> "0";
            case "size" -> subnet.size().toString();
            case "string" -> subnet.toString();
            case "type" -> type(subnet);
            default -> ofVersion(subnet, name);
        };
    }

    static String type(IpPrefix subnet) {
        return subnet.isIpv4() ? "IPv4" : "IPv6";
    }

    private static String ofVersion(IpPrefix subnet, String name) throws TemplateException {
        String lower = name.toLowerCase(Locale.ROOT);
        if (subnet.isIpv4() && lower.equals("broadcast")) {
            return subnet.last().address();
        }
        if (lower.equals(subnet.isIpv4() ? "uint32" : "uint128")) {
            return subnet.value().toString();
        }
        throw new TemplateException("unsupported attribute name " + GoQuote.quote(lower));
    }

    private static String padded(IpPrefix subnet, int radix, int length) {
        String digits = subnet.value().toString(radix);
        return "0".repeat(length - digits.length()) + digits;
    }

    private static String octets(byte[] bytes) {
        return IntStream.range(0, bytes.length)
                .mapToObj(i -> Integer.toString(bytes[i] & 0xff))
                .collect(Collectors.joining(" "));
    }
}
