package dev.praetor.model.mesh;

import dev.praetor.base.Bytes;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.central.PeeredServiceName;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A {@link ServiceVirtualIp} in a snapshot of any Consul version. */
@GoStruct("ServiceVirtualIP")
public record VirtualIpRecord(
        VirtualIpRecordName service,
        @Key("IP") Bytes offset,
        @Key("ManualIPs") @Nullable List<String> manualIps,
        @Inline RaftIndex raftIndex) {

    public ServiceVirtualIp toRow() {
        ServiceName name = service.name().isEmpty() ? service.serviceName() : new ServiceName(service.name());
        return new ServiceVirtualIp(new PeeredServiceName(name, service.peer()), offset, manualIps, raftIndex);
    }
}
