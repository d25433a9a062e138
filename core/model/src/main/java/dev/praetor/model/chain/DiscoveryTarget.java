package dev.praetor.model.chain;

import dev.praetor.model.catalog.Locality;
import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.catalog.TransparentProxyConfig;
import dev.praetor.model.config.chain.ServiceResolverSubset;
import dev.praetor.model.config.entry.ServiceResolverPrioritizeByLocality;
import dev.praetor.model.wire.DurationString;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.JsonFirst;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A set of instances that a chain sends traffic to.
 *
 * @param datacenter empty for a peer's service
 * @param external whether the service is outside the mesh, in which case {@code sni} is its external SNI
 * @param sni empty for a peer's service
 * @param name the cluster name, without a customization hash; empty for a peer's service
 */
@GoStruct("DiscoveryTarget")
public record DiscoveryTarget(
        @Key("ID") @OmitEmpty String id,
        @OmitEmpty String service,
        @OmitEmpty String serviceSubset,
        @OmitEmpty String namespace,
        @OmitEmpty String partition,
        @OmitEmpty String datacenter,
        @OmitEmpty String peer,
        @OmitEmpty @Nullable Locality locality,
        MeshGatewayConfig meshGateway,
        ServiceResolverSubset subset,
        TransparentProxyConfig transparentProxy,
        @JsonFirst @DurationString @OmitEmpty Duration connectTimeout,
        @OmitEmpty boolean external,
        @Key("SNI") @OmitEmpty String sni,
        @OmitEmpty String name,
        @OmitEmpty @Nullable ServiceResolverPrioritizeByLocality prioritizeByLocality) {}
