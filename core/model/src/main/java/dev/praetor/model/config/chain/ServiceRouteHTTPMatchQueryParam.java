package dev.praetor.model.config.chain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** Match criteria for a query parameter. */
@GoStruct("ServiceRouteHTTPMatchQueryParam")
public record ServiceRouteHTTPMatchQueryParam(
        String name,
        @OmitEmpty boolean present,
        @OmitEmpty String exact,
        @OmitEmpty String regex) {}
