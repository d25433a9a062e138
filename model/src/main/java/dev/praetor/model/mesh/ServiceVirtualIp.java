package dev.praetor.model.mesh;

import dev.praetor.base.Bytes;
import dev.praetor.model.central.PeeredServiceName;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The virtual IPs of a service (semantics.md 4.7).
 *
 * @param offset the distance of the automatic address from 240.0.0.0, as an IP address of 4 or 16 bytes
 * @param manualIps further addresses that an operator assigned
 */
@GoStruct("ServiceVirtualIP")
public record ServiceVirtualIp(
        PeeredServiceName service,
        @Key("IP") Bytes offset,
        @Key("ManualIPs") @Nullable List<String> manualIps,
        @Inline RaftIndex raftIndex) {

    /** The tagged address under which mesh instances carry their service's virtual IP. */
    public static final String TAGGED_ADDRESS = "consul-virtual";

    /** Returns the automatic address, such as {@code 240.0.0.1}. */
    public String address() {
        return VirtualIpOffsets.address(VirtualIpOffsets.decode(offset));
    }
}
