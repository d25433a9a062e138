package dev.praetor.model.config.chain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** A request match and its destination. */
@GoStruct("ServiceRoute")
public record ServiceRoute(
        @OmitEmpty @Nullable ServiceRouteMatch match,
        @OmitEmpty @Nullable ServiceRouteDestination destination) {}
