package dev.praetor.model.federation;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response listing the federation states of all datacenters. */
@GoStruct("IndexedFederationStates")
public record IndexedFederationStates(
        @Nullable List<FederationState> states, @Inline QueryMeta meta) {}
