package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/**
 * The header that carries the JWT.
 *
 * @param valuePrefix the prefix before the token
 * @param forward whether the header is forwarded to the service
 */
@GoStruct("JWTLocationHeader")
public record JWTLocationHeader(
        @OmitEmpty String name,
        @OmitEmpty String valuePrefix,
        @OmitEmpty boolean forward) {}
