package dev.praetor.base.go;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats IP addresses like Go's {@code net.IP}, without DNS lookups or loading the network library. Pure.
 */
public final class GoAddress {

    private static final Pattern OCTETS =
            Pattern.compile("(?:(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])(?:\\.(?!$)|$)){4}");

    private GoAddress() {}

    /**
     * Parses an IP literal without brackets or zone, or returns {@code null} if the text is not one. An IPv4-mapped
     * address becomes IPv4.
     */
    public static @Nullable InetAddress parse(String text) {
        boolean colons = text.indexOf(':') >= 0 && text.indexOf('%') < 0 && text.indexOf('[') < 0;
        if (!colons && !OCTETS.matcher(text).matches()) {
            return null;
        }
        try {
            return InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException invalid) {
            return null;
        }
    }

    /**
     * Like {@link #parse}, for text that must be an address.
     *
     * @throws IllegalArgumentException if it is not
     */
    public static InetAddress of(String literal) {
        InetAddress address = parse(literal);
        if (address == null) {
            throw new IllegalArgumentException("invalid IP address " + literal);
        }
        return address;
    }

    /** Returns whether the text is an IPv6 address by the rules of {@link #parse}. */
    public static boolean isIpv6(String text) {
        return parse(text) instanceof Inet6Address;
    }

    /** Returns the canonical form (RFC 5952): {@code 127.0.0.1}, {@code fe80::1}. */
    public static String text(InetAddress address) {
        byte[] bytes = address.getAddress();
        if (bytes.length == 4) {
            return address.getHostAddress();
        }
        int zeros = 0;
        int start = -1;
        for (int at = 0; at < 8; at++) {
            int run = zeros(bytes, at);
            if (run > 1 && run > zeros) {
                zeros = run;
                start = at;
            }
        }
        StringBuilder text = new StringBuilder();
        for (int at = 0; at < 8; at++) {
            if (at == start) {
                text.append("::");
                at += zeros - 1;
                continue;
            }
            if (!text.isEmpty() && text.charAt(text.length() - 1) != ':') {
                text.append(':');
            }
            text.append(Integer.toHexString(group(bytes, at)));
        }
        return text.toString();
    }

    /** An address with its port: {@code 127.0.0.1:8300}, {@code [::1]:8300}. */
    public static String text(InetSocketAddress address) {
        return GoHostPort.join(text(address.getAddress()), address.getPort());
    }

    private static int zeros(byte[] bytes, int from) {
        int at = from;
        while (at < 8 && group(bytes, at) == 0) {
            at++;
        }
        return at - from;
    }

    private static int group(byte[] bytes, int at) {
        return (bytes[2 * at] & 0xff) << 8 | bytes[2 * at + 1] & 0xff;
    }
}
