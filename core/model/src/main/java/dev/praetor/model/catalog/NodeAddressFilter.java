package dev.praetor.model.catalog;

import dev.praetor.base.go.GoAddress;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The filter expression of a reverse DNS lookup. Consul's protocol has no request for the nodes at an address, but any server
 * can evaluate a filter. Praetor's servers recognize this one and use an index. Pure.
 */
public final class NodeAddressFilter {

    private static final String START = "Address == `";

    private NodeAddressFilter() {}

    /**
     * Returns a filter that selects the nodes with an IP address in any notation, and possibly a few others. Every IPv6
     * notation of an address has the same nonzero groups, or ends with the same dotted quad.
     */
    public static String of(String address) {
        byte[] bytes = GoAddress.of(address).getAddress();
        StringJoiner groups = new StringJoiner(":[0:]*", "(?i)^[0:]*", "[0:]*$");
        if (bytes.length == 4) {
            groups.add("ffff");
        }
        ByteBuffer.wrap(bytes)
                .asCharBuffer()
                .chars()
                .filter(group -> group != 0)
                .forEach(group -> groups.add(Integer.toHexString(group)));
        StringJoiner quad = new StringJoiner(".");
        for (int at = bytes.length - 4; at < bytes.length; at++) {
            quad.add(Integer.toString(bytes[at] & 0xff));
        }
        return START + "%s` or (`:` in Address and Address matches `%s|:%s$`)".formatted(address, groups, quad);
    }

    /** Returns the address for which {@link #of} built a filter, or {@code null} for any other filter. */
    public static @Nullable String addressIn(String filter) {
        int end = filter.startsWith(START) ? filter.indexOf('`', START.length()) : -1;
        String address = end < 0 ? "" : filter.substring(START.length(), end);
        return GoAddress.parse(address) != null && of(address).equals(filter) ? address : null;
    }

    /** Returns the canonical notation of an IP address, and any other string unchanged. */
    public static String canonical(String address) {
        InetAddress parsed = address.indexOf(':') < 0 ? null : GoAddress.parse(address);
        return parsed == null ? address : GoAddress.text(parsed);
    }
}
