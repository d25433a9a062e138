package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The TLS settings of an API gateway listener. */
@GoStruct("APIGatewayTLSConfiguration")
public record APIGatewayTLSConfiguration(
        @Nullable List<ResourceReference> certificates,
        String maxVersion,
        String minVersion,
        @Nullable List<String> cipherSuites,

        @Addition(json = true) @OmitEmpty @Key("SDS") @Nullable
        GatewayTLSSDSConfig sds) {}
