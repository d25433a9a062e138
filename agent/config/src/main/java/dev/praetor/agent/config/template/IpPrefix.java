package dev.praetor.agent.config.template;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.socket.Subnet;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/**
 * An IP address with a prefix length, such as {@code 10.0.0.5/24}, and the arithmetic that templates do on it.
 *
 * @param value the address as a number
 * @param width the address size in bits: 32 or 128
 * @param prefix the prefix length in bits
 */
public record IpPrefix(BigInteger value, int width, int prefix) {

    public static IpPrefix of(InetAddress address, int prefix) {
        byte[] bytes = address.getAddress();
        return new IpPrefix(new BigInteger(1, bytes), bytes.length * 8, prefix);
    }

    /** Parses {@code 10.0.0.0/8} or {@code 10.0.0.5}. Returns {@code null} if the string is invalid. */
    static @Nullable IpPrefix parse(String text) {
        InetAddress host = GoAddress.parse(text);
        if (host != null) {
            return of(host, host.getAddress().length * 8);
        }
        Subnet subnet = Subnet.parse(text);
        return subnet == null ? null : of(subnet.address(), subnet.bits());
    }

    boolean isIpv4() {
        return width == 32;
    }

    /** Returns the mask of the host bits. */
    private BigInteger hostMask() {
        return BigInteger.ONE.shiftLeft(width - prefix).subtract(BigInteger.ONE);
    }

    /** The first address of the network. */
    IpPrefix first() {
        return with(value.andNot(hostMask()));
    }

    /** The last address of the network, which is the broadcast address in IPv4. */
    IpPrefix last() {
        return with(value.or(hostMask()));
    }

    /** The first host address. */
    IpPrefix firstUsable() {
        return isIpv4() && prefix < 31 ? with(first().value.add(BigInteger.ONE)) : first();
    }

    /** The last host address. */
    IpPrefix lastUsable() {
        return isIpv4() && prefix < 31 ? with(last().value.subtract(BigInteger.ONE)) : last();
    }

    /** The netmask, such as {@code 255.255.255.0}. */
    IpPrefix mask() {
        return with(BigInteger.ONE.shiftLeft(width).subtract(BigInteger.ONE).andNot(hostMask()));
    }

    /** How many addresses the network has. */
    BigInteger size() {
        return BigInteger.ONE.shiftLeft(width - prefix);
    }

    /** Returns whether this network contains all of another network. */
    boolean contains(IpPrefix other) {
        return width == other.width
                && first().value.compareTo(other.first().value) <= 0
                && last().value.compareTo(other.last().value) >= 0;
    }

    /** Adds an offset to the address, wrapping around the address space. */
    IpPrefix plus(long offset) {
        return with(value.add(BigInteger.valueOf(offset)).mod(BigInteger.ONE.shiftLeft(width)));
    }

    /** Returns the address at an offset in the network, counted from the end if negative. */
    IpPrefix at(long hostIndex) {
        return with(first().value.add(BigInteger.valueOf(hostIndex).and(hostMask())));
    }

    /** Masks the address to the given length and keeps the shorter of the two prefixes. */
    IpPrefix masked(int bits) {
        return new IpPrefix(new IpPrefix(value, width, bits).first().value, width, Math.min(prefix, bits));
    }

    private IpPrefix with(BigInteger changed) {
        return new IpPrefix(changed, width, prefix);
    }

    /** Returns the address in network byte order. */
    byte[] bytes() {
        byte[] bytes = new byte[width / 8];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = value.shiftRight(width - 8 * (i + 1)).byteValue();
        }
        return bytes;
    }

    public InetAddress inetAddress() {
        try {
            return InetAddress.getByAddress(bytes());
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** The address alone: {@code 10.0.0.5}. */
    public String address() {
        return GoAddress.text(inetAddress());
    }

    /** Returns CIDR notation, or just the address for a single host. */
    @Override
    public String toString() {
        return prefix == width ? address() : address() + "/" + prefix;
    }
}
