package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** Where Envoy fetches a certificate. */
@GoStruct("GatewayTLSSDSConfig")
public record GatewayTLSSDSConfig(
        @OmitEmpty String clusterName, @OmitEmpty String certResource) {

    public static final GatewayTLSSDSConfig NONE = new GatewayTLSSDSConfig("", "");

    /** Returns these settings, overridden by those fields of more specific ones that are set. */
    public GatewayTLSSDSConfig overriddenBy(@Nullable GatewayTLSSDSConfig specific) {
        return specific == null
                ? this
                : new GatewayTLSSDSConfig(
                        specific.clusterName.isEmpty() ? clusterName : specific.clusterName,
                        specific.certResource.isEmpty() ? certResource : specific.certResource);
    }
}
