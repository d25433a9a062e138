package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** The cookie that carries the JWT. */
@GoStruct("JWTLocationCookie")
public record JWTLocationCookie(@OmitEmpty String name) {}
