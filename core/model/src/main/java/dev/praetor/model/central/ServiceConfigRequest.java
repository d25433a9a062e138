package dev.praetor.model.central;

import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests the central configuration of a service's proxy, or of a gateway.
 *
 * @param meshGateway the proxy's own setting
 * @param mode the proxy's own mode
 * @param upstreamIds not null for an agent before Consul 1.15, which sends them instead of the names
 */
@GoStruct("ServiceConfigRequest")
public record ServiceConfigRequest(
        String name,
        String datacenter,
        MeshGatewayConfig meshGateway,
        String mode,
        @Nullable List<PeeredServiceName> upstreamServiceNames,
        @Addition @Key("UpstreamIDs") @Nullable List<ServiceId> upstreamIds,
        @Inline QueryOptions options)
        implements AddressedRead {

    public ServiceConfigRequest(
            String name,
            String datacenter,
            MeshGatewayConfig meshGateway,
            String mode,
            @Nullable List<PeeredServiceName> upstreamServiceNames,
            QueryOptions options) {
        this(name, datacenter, meshGateway, mode, upstreamServiceNames, null, options);
    }
}
