package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** The header that forwards the JWT payload to the service. */
@GoStruct("JWTForwardingConfig")
public record JWTForwardingConfig(@OmitEmpty String headerName, boolean padForwardPayloadHeader) {}
