package dev.praetor.model.mesh;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.socket.Subnet;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A range from which services get their virtual IPs. Its addresses are numbered from 1. Pure.
 *
 * <p>The default IPv6 range needs no allocation: every IPv4 address has a <em>counterpart</em> in it. So proxies and DNS
 * serve IPv6 without anything new in the Raft log. 240.0.0.1 corresponds to 2000::ffff:0:1, which is the address that a
 * dual-stack Consul 1.22 derives from the same snapshot record.
 *
 * @param subnet has no host bits
 */
public record VirtualIpRange(Subnet subnet) {

    public static final String IPV4_SETTING = "connect.virtual_ip_cidr_v4";
    public static final String IPV6_SETTING = "connect.virtual_ip_cidr_v6";

    public static final VirtualIpRange DEFAULT_IPV4 = new VirtualIpRange(Subnet.of("240.0.0.0/4"));
    public static final VirtualIpRange DEFAULT_IPV6 = new VirtualIpRange(Subnet.of("2000::ffff:0:0/96"));

    private static final int MIN_HOST_BITS = 2;

    /** Connections to these addresses never reach a transparent proxy. */
    private static final List<Subnet> UNUSABLE = Stream.of(
                    "0.0.0.0/8", "127.0.0.0/8", "224.0.0.0/4", "::/8", "fe80::/10", "ff00::/8")
            .map(Subnet::of)
            .toList();

    /**
     * Parses the value of a setting.
     *
     * @throws IllegalArgumentException with a message for the operator
     */
    public static VirtualIpRange parse(String setting, String text) {
        boolean ipv4 = setting.equals(IPV4_SETTING);
        String subject = setting + " " + GoQuote.quote(text);
        Subnet given = Subnet.parse(text);
        if (given == null || (given.address() instanceof Inet4Address) != ipv4) {
            throw new IllegalArgumentException(subject + " is not an " + (ipv4 ? "IPv4" : "IPv6")
                    + " range; use CIDR notation, such as " + (ipv4 ? "198.18.0.0/16" : "fd12:3456::/64"));
        }
        int hostBits = hostBits(given);
        if (hostBits < MIN_HOST_BITS) {
            throw new IllegalArgumentException(subject + " is too small; use a prefix length of at most "
                    + (given.bits() + hostBits - MIN_HOST_BITS));
        }
        BigInteger network = number(given.address()).shiftRight(hostBits).shiftLeft(hostBits);
        VirtualIpRange range = new VirtualIpRange(new Subnet(inFamily(given.address(), network), given.bits()));
        for (Subnet unusable : UNUSABLE) {
            if (unusable.contains(range.subnet.address()) || given.contains(unusable.address())) {
                throw new IllegalArgumentException(subject + " overlaps " + new VirtualIpRange(unusable)
                        + ", which proxies cannot intercept; use another range");
            }
        }
        if (DEFAULT_IPV6.subnet.contains(range.subnet.address()) && !range.equals(DEFAULT_IPV6)) {
            throw new IllegalArgumentException(
                    subject + " is part of the default range " + DEFAULT_IPV6 + "; use all of it, or another range");
        }
        return range;
    }

    /** Returns the number of usable addresses, which excludes the first and the last. */
    public int capacity() {
        return (int) Math.min(VirtualIpOffsets.MAX, (1L << Math.min(hostBits(subnet), Integer.SIZE)) - 2);
    }

    /** Returns the address with a number from 1 to the {@link #capacity}. */
    public String address(int number) {
        return add(subnet.address(), number);
    }

    /** Returns the canonical form of an address in this range, or null for any other text. */
    public @Nullable String member(String text) {
        InetAddress address = GoAddress.parse(text);
        return address != null && subnet.contains(address) ? GoAddress.text(address) : null;
    }

    /**
     * Returns the address with a number in a range of which only one address is known, or null if that text is not an
     * address. The numbers fill only the host bits, so clearing the bits that they can use leaves the range's start.
     *
     * @param highest the highest number that was ever assigned from the range
     */
    public static @Nullable String inRangeOf(String known, int highest, int number) {
        InetAddress address = GoAddress.parse(known);
        if (address == null) {
            return null;
        }
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(highest);
        return add(inFamily(address, number(address).shiftRight(bits).shiftLeft(bits)), number);
    }

    private static String add(InetAddress address, int distance) {
        return GoAddress.text(inFamily(address, number(address).add(BigInteger.valueOf(distance))));
    }

    /** Returns an IPv4 address's counterpart in the default IPv6 range, or null for any other text. */
    public static @Nullable String counterpart(String ipv4) {
        if (!(GoAddress.parse(ipv4) instanceof Inet4Address address)) {
            return null;
        }
        InetAddress base = DEFAULT_IPV6.subnet.address();
        BigInteger distance = number(address).xor(number(DEFAULT_IPV4.subnet.address()));
        return GoAddress.text(inFamily(base, number(base).add(distance)));
    }

    private static int hostBits(Subnet subnet) {
        return subnet.address().getAddress().length * Byte.SIZE - subnet.bits();
    }

    private static BigInteger number(InetAddress address) {
        return new BigInteger(1, address.getAddress());
    }

    private static InetAddress inFamily(InetAddress family, BigInteger number) {
        ByteBuffer bytes = ByteBuffer.allocate(family.getAddress().length);
        for (int shift = (bytes.capacity() - Integer.BYTES) * Byte.SIZE; shift >= 0; shift -= Integer.SIZE) {
            bytes.putInt(number.shiftRight(shift).intValue());
        }
        try {
            return InetAddress.getByAddress(bytes.array());
        } catch (UnknownHostException wrongLength) {
            throw new IllegalStateException(wrongLength);
        }
    }

    @Override
    public String toString() {
        return GoAddress.text(subnet.address()) + "/" + subnet.bits();
    }
}
