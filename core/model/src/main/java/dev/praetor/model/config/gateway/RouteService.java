package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.UpstreamLimits;
import org.jspecify.annotations.Nullable;

/** A destination of an HTTP or TCP route. */
public sealed interface RouteService permits HTTPService, TCPService {

    String name();

    @Nullable
    GatewayServiceTLSConfig tls();

    @Nullable
    UpstreamLimits limits();

    /** Returns the certificate that replaces the listener's for the route's host names, or null. */
    default @Nullable GatewayTLSSDSConfig certificate() {
        GatewayServiceTLSConfig tls = tls();
        return tls == null ? null : tls.sds();
    }
}
