package dev.praetor.model.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** A service to match intentions against. */
@GoStruct("IntentionMatchEntry")
public record IntentionMatchEntry(@OmitEmpty String partition, String namespace, String name) {}
