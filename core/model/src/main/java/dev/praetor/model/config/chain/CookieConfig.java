package dev.praetor.model.config.chain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Duration;

/** The cookie that a proxy generates if the request has none. */
@GoStruct("CookieConfig")
public record CookieConfig(
        @OmitEmpty boolean session,
        @Key("TTL") @OmitEmpty Duration ttl,
        @OmitEmpty String path) {}
