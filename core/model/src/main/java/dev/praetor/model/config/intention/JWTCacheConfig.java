package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** The size of a proxy's cache of verified JWTs. */
@GoStruct("JWTCacheConfig")
public record JWTCacheConfig(@OmitEmpty int size) {}
