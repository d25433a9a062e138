package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The TLS settings of a gateway or listener. */
@GoStruct("GatewayTLSConfig")
public record GatewayTLSConfig(
        boolean enabled,
        @Key("SDS") @OmitEmpty @Nullable GatewayTLSSDSConfig sds,
        @Key("TLSMinVersion") @OmitEmpty String tlsMinVersion,
        @Key("TLSMaxVersion") @OmitEmpty String tlsMaxVersion,
        @OmitEmpty @Nullable List<String> cipherSuites) {}
