package dev.praetor.model.config.chain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/**
 * Selects the part of a request that is hashed to choose an instance.
 *
 * @param field {@code header}, {@code cookie} or {@code query_parameter}
 * @param fieldValue the name of that header, cookie or parameter
 * @param terminal whether to skip later policies if this one produces a hash
 */
@GoStruct("HashPolicy")
public record HashPolicy(
        @OmitEmpty String field,
        @OmitEmpty String fieldValue,
        @OmitEmpty @Nullable CookieConfig cookieConfig,
        @Key("SourceIP") @OmitEmpty boolean sourceIp,
        @OmitEmpty boolean terminal) {}
