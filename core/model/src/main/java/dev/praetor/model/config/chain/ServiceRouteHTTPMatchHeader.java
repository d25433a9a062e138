package dev.praetor.model.config.chain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** Match criteria for a header. */
@GoStruct("ServiceRouteHTTPMatchHeader")
public record ServiceRouteHTTPMatchHeader(
        String name,
        @OmitEmpty boolean present,
        @OmitEmpty String exact,
        @OmitEmpty String prefix,
        @OmitEmpty String suffix,
        @OmitEmpty String regex,
        @OmitEmpty boolean invert) {}
