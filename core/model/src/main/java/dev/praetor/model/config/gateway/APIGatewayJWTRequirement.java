package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;

/** A JWT requirement. Its fields exist only in Consul Enterprise. */
@GoStruct("APIGatewayJWTRequirement")
public record APIGatewayJWTRequirement() {}
