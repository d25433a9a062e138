package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** The authentication policy of a listener, a Consul Enterprise feature. */
@GoStruct("APIGatewayPolicy")
public record APIGatewayPolicy(
        @Key("JWT") @OmitEmpty @Nullable APIGatewayJWTRequirement jwt) {}
