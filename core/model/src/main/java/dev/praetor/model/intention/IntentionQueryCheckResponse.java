package dev.praetor.model.intention;

import dev.praetor.model.wire.GoStruct;

/** Whether a service may connect to another. */
@GoStruct("IntentionQueryCheckResponse")
public record IntentionQueryCheckResponse(boolean allowed) {}
