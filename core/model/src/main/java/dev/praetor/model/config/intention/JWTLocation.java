package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** The location of the JWT in a request. Exactly one field is set. */
@GoStruct("JWTLocation")
public record JWTLocation(
        @OmitEmpty @Nullable JWTLocationHeader header,
        @OmitEmpty @Nullable JWTLocationQueryParam queryParam,
        @OmitEmpty @Nullable JWTLocationCookie cookie) {}
