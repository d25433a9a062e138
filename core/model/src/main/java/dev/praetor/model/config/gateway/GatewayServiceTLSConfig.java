package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** The certificate that a gateway presents for one service. */
@GoStruct("GatewayServiceTLSConfig")
public record GatewayServiceTLSConfig(
        @Key("SDS") @OmitEmpty @Nullable GatewayTLSSDSConfig sds) {}
