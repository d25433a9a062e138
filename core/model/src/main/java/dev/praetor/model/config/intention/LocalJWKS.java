package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;

/**
 * A key set given inline or in a file on the proxy's host.
 *
 * @param jwks the key set in base64
 */
@GoStruct("LocalJWKS")
public record LocalJWKS(
        @Key("JWKS") @OmitEmpty String jwks, @OmitEmpty String filename) {}
