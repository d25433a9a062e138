package dev.praetor.model.event;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** Acknowledges that an event was fired. */
@GoStruct("EventFireResponse")
public record EventFireResponse(@Inline QueryMeta meta) {}
