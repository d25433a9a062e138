package dev.praetor.model.mesh;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoAddress;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.central.PeeredServiceName;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A {@link ServiceVirtualIp} in a snapshot of any Consul version. */
@GoStruct("ServiceVirtualIP")
public record VirtualIpRecord(
        VirtualIpRecordName service,
        @Key("IP") Bytes offset,
        @Key("ManualIPs") @Nullable List<String> manualIps,
        @Addition @Key("IPv4") String ipv4,
        @Addition @Key("IPv6") String ipv6,
        @Inline RaftIndex raftIndex) {

    public ServiceVirtualIp toRow() {
        ServiceName name = service.name().isEmpty() ? service.serviceName() : new ServiceName(service.name());
        return new ServiceVirtualIp(
                new PeeredServiceName(name, service.peer()), offset, manualIps, valid(ipv4), valid(ipv6), raftIndex);
    }

    /** Drops anything but an address, which only an edited snapshot can contain. */
    private static String valid(String address) {
        InetAddress ip = GoAddress.parse(address);
        return ip == null ? "" : GoAddress.text(ip);
    }
}
