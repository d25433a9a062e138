package dev.praetor.model.config.gateway;

import dev.praetor.base.Lists;
import dev.praetor.model.config.entry.MeshDirectionalTLSConfig;
import dev.praetor.model.config.entry.ResourceReference;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of an API gateway's listener, merged with those of its gateway.
 *
 * @param enabled whether the gateway makes all its listeners terminate TLS
 * @param sds has empty fields where neither sets them
 */
public record ListenerTls(
        boolean enabled,
        List<ResourceReference> certificates,
        GatewayTLSSDSConfig sds,
        MeshDirectionalTLSConfig limits) {

    public static ListenerTls of(@Nullable GatewayTLSConfig gateway, APIGatewayTLSConfiguration listener) {
        GatewayTLSConfig defaults = Objects.requireNonNullElse(gateway, GatewayTLSConfigCodec.ZERO);
        return new ListenerTls(
                defaults.enabled(),
                Lists.orEmpty(listener.certificates()),
                GatewayTLSSDSConfig.NONE.overriddenBy(defaults.sds()).overriddenBy(listener.sds()),
                defaults.limits(listener.minVersion(), listener.maxVersion(), listener.cipherSuites()));
    }

    /** Returns whether the certificate comes from an SDS server. The listener's own certificates take precedence. */
    public boolean usesSds() {
        return certificates.isEmpty() && !sds.certResource().isEmpty();
    }

    public boolean terminatesTls() {
        return enabled || !certificates.isEmpty() || usesSds();
    }
}
