package dev.praetor.model.explain;

import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** The RPC response for a health explanation. */
@GoStruct("IndexedHealthExplanation")
public record IndexedHealthExplanation(
        @Inline HealthExplanation explanation, @Inline QueryMeta meta) implements OrderedResponse {}
