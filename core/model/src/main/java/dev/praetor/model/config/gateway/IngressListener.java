package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A listener of an ingress gateway and the services behind it. */
@GoStruct("IngressListener")
public record IngressListener(
        int port,
        String protocol,
        @Key("TLS") @OmitEmpty @Nullable GatewayTLSConfig tls,
        @Nullable List<IngressService> services) {}
