package dev.praetor.model.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;

/** Checks whether a source service may connect to a destination. */
@GoStruct("IntentionQueryCheck")
public record IntentionQueryCheck(
        @Key("SourceNS") String sourceNamespace,
        String sourceName,
        @Key("DestinationNS") String destinationNamespace,
        String destinationName,
        @OmitEmpty String sourcePartition,
        @OmitEmpty String destinationPartition,
        String sourceType) {}
