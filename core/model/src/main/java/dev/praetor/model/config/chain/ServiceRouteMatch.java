package dev.praetor.model.config.chain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** Match criteria for a route. */
@GoStruct("ServiceRouteMatch")
public record ServiceRouteMatch(
        @Key("HTTP") @OmitEmpty @Nullable ServiceRouteHTTPMatch http) {}
