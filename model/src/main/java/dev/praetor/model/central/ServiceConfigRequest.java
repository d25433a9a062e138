package dev.praetor.model.central;

import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests the central configuration of a service's proxy, or of a gateway.
 *
 * @param meshGateway the proxy's own setting
 * @param mode the proxy's own mode
 */
@GoStruct("ServiceConfigRequest")
public record ServiceConfigRequest(
        String name,
        String datacenter,
        MeshGatewayConfig meshGateway,
        String mode,
        @Nullable List<PeeredServiceName> upstreamServiceNames,
        @Inline QueryOptions options)
        implements AddressedRead {}
