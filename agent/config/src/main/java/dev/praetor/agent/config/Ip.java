package dev.praetor.agent.config;

import dev.praetor.base.go.GoAddress;
import java.net.Inet4Address;

/** Validates IP address literals. Host names are rejected. */
final class Ip {

    /** In a number of two or three digits. */
    private static final String LEADING_ZEROS = "\\b(?=\\d{2,3}\\b)0+(?=\\d)";

    private Ip() {}

    static boolean isValid(String text) {
        return isUsable(text.replaceAll(LEADING_ZEROS, ""));
    }

    /** Returns whether a socket can use the address. Unlike {@link #isValid}, it rejects leading zeros. */
    static boolean isUsable(String text) {
        return GoAddress.parse(text) != null;
    }

    /** Includes IPv4-mapped addresses, such as {@code ::ffff:1.2.3.4}. */
    static boolean isVersion4(String text) {
        return GoAddress.parse(text) instanceof Inet4Address;
    }

    static boolean isVersion6(String text) {
        return GoAddress.isIpv6(text);
    }

    /** Returns whether the address is the wildcard address. */
    static boolean isAny(String text) {
        return text.equals("0.0.0.0") || text.equals("::") || text.equals("[::]");
    }
}
