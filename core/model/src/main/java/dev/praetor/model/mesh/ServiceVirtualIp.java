package dev.praetor.model.mesh;

import dev.praetor.base.Bytes;
import dev.praetor.model.central.PeeredServiceName;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The virtual IPs of a service (semantics.md 4.7).
 *
 * @param offset the distance of the default address from 240.0.0.0, as an IP address of 4 or 16 bytes
 * @param manualIps further addresses that an operator assigned
 * @param ipv4 the address that replaces the default one, or empty
 * @param ipv6 the address from a configured IPv6 range, or empty
 */
@GoStruct("ServiceVirtualIP")
public record ServiceVirtualIp(
        PeeredServiceName service,
        @Key("IP") Bytes offset,
        @Key("ManualIPs") @Nullable List<String> manualIps,
        @Addition @Key("IPv4") String ipv4,
        @Addition @Key("IPv6") String ipv6,
        @Inline RaftIndex raftIndex) {

    /** The tagged address under which mesh instances carry their service's virtual IP. */
    public static final String TAGGED_ADDRESS = "consul-virtual";

    /** The tagged address under which imported instances carry {@link #ipv6}. */
    public static final String TAGGED_IPV6_ADDRESS = "consul-virtual-ipv6";

    /**
     * The service tag with which a request for a virtual IP prefers {@link #ipv6}. Consul ignores it.
     */
    public static final String PREFER_IPV6 = "ipv6";

    /** Creates a row with the default addresses. */
    public ServiceVirtualIp(
            PeeredServiceName service, Bytes offset, @Nullable List<String> manualIps, RaftIndex raftIndex) {
        this(service, offset, manualIps, "", "", raftIndex);
    }

    /** Returns the automatic IPv4 address, such as {@code 240.0.0.1}. */
    public String address() {
        return ipv4.isEmpty() ? VirtualIpOffsets.address(VirtualIpOffsets.decode(offset)) : ipv4;
    }

    /** Returns the automatic addresses, without the {@linkplain VirtualIpRange#counterpart counterpart}. */
    public List<String> addresses() {
        return ipv6.isEmpty() ? List.of(address()) : List.of(address(), ipv6);
    }
}
