package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** A listener of an API gateway. */
@GoStruct("APIGatewayListener")
public record APIGatewayListener(
        String name,
        String hostname,
        int port,
        String protocol,
        @Key("TLS") APIGatewayTLSConfiguration tls,
        @OmitEmpty @Nullable APIGatewayPolicy override,
        @Key("Default") @OmitEmpty @Nullable APIGatewayPolicy defaults,

        @Addition(json = true) @OmitEmpty @Key("MaxRequestHeadersKB") @Nullable
        Integer maxRequestHeadersKb) {}
