package dev.praetor.model.chain;

import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.wire.GoStruct;
import java.time.Duration;

/** The body of {@code POST /v1/discovery-chain/<service>}. */
@GoStruct("agent.discoveryChainReadRequest")
public record DiscoveryChainReadRequest(
        MeshGatewayConfig overrideMeshGateway, String overrideProtocol, Duration overrideConnectTimeout) {}
