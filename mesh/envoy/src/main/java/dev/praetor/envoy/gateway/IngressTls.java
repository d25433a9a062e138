package dev.praetor.envoy.gateway;

import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Reader;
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

    static IngressTls of(GatewayTLSConfig gateway, IngressListener listener, Input.Leaf leaf) {
        GatewayTLSConfig tls = Objects.requireNonNullElse(listener.tls(), gateway);
        MeshDirectionalTLSConfig limits = gateway.limits(tls.tlsMinVersion(), tls.tlsMaxVersion(), tls.cipherSuites());
        return new IngressTls(
                new ServerTls(limits, listener.protocol()),
                GatewayTLSSDSConfig.NONE.overriddenBy(gateway.sds()).overriddenBy(tls.sds()),
                gateway.enabled() || tls.enabled() ? leaf : null);
    }

    /** Returns the listener's transport socket, or null if it serves plaintext. */
    @Nullable
    Message socket(Reader reader) {
        if (!sds.equals(GatewayTLSSDSConfig.NONE)) {
            return server.external(sds);
        }
        return leaf == null ? null : server.leaf(reader, leaf);
    }

    /** Returns the transport socket of a service that has its own certificate. */
    Message serviceSocket(GatewayTLSSDSConfig service) {
        return server.external(sds.overriddenBy(service));
    }
}
