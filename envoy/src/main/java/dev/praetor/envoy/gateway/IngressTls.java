package dev.praetor.envoy.gateway;

import dev.praetor.base.Lists;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.entry.MeshDirectionalTLSConfig;
import dev.praetor.model.config.gateway.GatewayTLSConfig;
import dev.praetor.model.config.gateway.GatewayTLSSDSConfig;
import dev.praetor.model.config.gateway.IngressListener;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of an ingress listener, merged with those of its gateway.
 *
 * @param sds has empty fields where neither sets them
 * @param leaf the gateway's own certificate, or null if the listener does not present it
 */
record IngressTls(ServerTls server, GatewayTLSSDSConfig sds, Input.@Nullable Leaf leaf) {
    private static final GatewayTLSSDSConfig NO_SDS = new GatewayTLSSDSConfig("", "");

    static IngressTls of(GatewayTLSConfig gateway, IngressListener listener, Input.Leaf leaf) {
        GatewayTLSConfig tls = Objects.requireNonNullElse(listener.tls(), gateway);
        MeshDirectionalTLSConfig limits = new MeshDirectionalTLSConfig(
                override(gateway.tlsMinVersion(), tls.tlsMinVersion()),
                override(gateway.tlsMaxVersion(), tls.tlsMaxVersion()),
                Lists.orEmpty(tls.cipherSuites()).isEmpty() ? gateway.cipherSuites() : tls.cipherSuites());
        return new IngressTls(
                new ServerTls(limits, listener.protocol()),
                override(
                        Objects.requireNonNullElse(gateway.sds(), NO_SDS),
                        Objects.requireNonNullElse(tls.sds(), NO_SDS)),
                gateway.enabled() || tls.enabled() ? leaf : null);
    }

    /** Returns the listener's transport socket, or null if it serves plaintext. */
    @Nullable
    Message socket(Reader reader) {
        if (!sds.equals(NO_SDS)) {
            return serviceSocket(NO_SDS);
        }
        return leaf == null ? null : server.leaf(reader, leaf);
    }

    /** Returns the transport socket of a service that has its own certificate. */
    Message serviceSocket(GatewayTLSSDSConfig service) {
        GatewayTLSSDSConfig merged = override(sds, service);
        if (merged.clusterName().isEmpty() || merged.certResource().isEmpty()) {
            throw UnavailableException.failed("TLS.SDS needs both a ClusterName and a CertResource");
        }
        return server.external(merged);
    }

    private static GatewayTLSSDSConfig override(GatewayTLSSDSConfig general, GatewayTLSSDSConfig specific) {
        return new GatewayTLSSDSConfig(
                override(general.clusterName(), specific.clusterName()),
                override(general.certResource(), specific.certResource()));
    }

    private static String override(String general, String specific) {
        return specific.isEmpty() ? general : specific;
    }
}
