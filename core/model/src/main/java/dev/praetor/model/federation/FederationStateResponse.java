package dev.praetor.model.federation;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/** The response to a federation state lookup. */
@GoStruct("FederationStateResponse")
public record FederationStateResponse(
        @Nullable FederationState state, @Inline QueryMeta meta) {}
