package dev.praetor.agent.dns.answer;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Parses and formats catalog IP addresses. */
public final class Ip {

    private static final byte[] MAPPED = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};

    private Ip() {}

    /**
     * Parses an address to 4 or 16 bytes, or returns {@code null}. IPv4-mapped addresses become IPv4. Like Go, rejects
     * zones and leading zeros.
     */
    static byte @Nullable [] parse(String text) {
        if (text.indexOf('%') >= 0 || text.indexOf('[') >= 0 || hasLeadingZero(text)) {
            return null;
        }
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(text);
        if (bytes != null && bytes.length == 16 && Arrays.equals(bytes, 0, 12, MAPPED, 0, 12)) {
            return Arrays.copyOfRange(bytes, 12, 16);
        }
        return bytes;
    }

    private static boolean hasLeadingZero(String text) {
        int start = text.lastIndexOf(':') + 1;
        if (text.indexOf('.') < 0) {
            return false;
        }
        for (int i = start; i + 1 < text.length(); i++) {
            boolean first = i == start || text.charAt(i - 1) == '.';
            if (first && text.charAt(i) == '0' && text.charAt(i + 1) != '.') {
                return true;
            }
        }
        return false;
    }

    /** Formats an address in canonical form (RFC 5952). */
    public static String text(byte[] address) {
        try {
            return NetUtil.toAddressString(InetAddress.getByAddress(address));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("neither 4 nor 16 bytes", e);
        }
    }

    /** Returns the label for an address in the {@code addr} subdomain. */
    static String label(byte[] address) {
        return HexFormat.of().formatHex(address);
    }
}
