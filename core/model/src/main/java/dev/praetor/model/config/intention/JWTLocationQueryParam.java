package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** The query parameter that carries the JWT. */
@GoStruct("JWTLocationQueryParam")
public record JWTLocationQueryParam(@OmitEmpty String name) {}
