package dev.praetor.model.chain;

import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.time.Duration;

/**
 * Requests the compiled chain of a service.
 *
 * @param evaluateInDatacenter the datacenter of targets that name none; empty for that of the responding server
 */
@GoStruct("DiscoveryChainRequest")
public record DiscoveryChainRequest(
        String name,
        String evaluateInDatacenter,
        String evaluateInNamespace,
        String evaluateInPartition,
        MeshGatewayConfig overrideMeshGateway,
        String overrideProtocol,
        Duration overrideConnectTimeout,
        String datacenter,
        @Inline QueryOptions options)
        implements AddressedRead {

    public ChainOverrides overrides() {
        return new ChainOverrides(overrideMeshGateway.mode(), overrideProtocol, overrideConnectTimeout);
    }
}
