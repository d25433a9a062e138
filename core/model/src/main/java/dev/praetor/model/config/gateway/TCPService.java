package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.UpstreamLimits;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** The destination of a TCP route. */
@GoStruct("TCPService")
public record TCPService(
        String name,

        @Addition(json = true) @OmitEmpty @Key("TLS") @Nullable
        GatewayServiceTLSConfig tls,

        @Addition(json = true) @OmitEmpty @Nullable UpstreamLimits limits)
        implements RouteService {}
