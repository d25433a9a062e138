package dev.praetor.model.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;

/** Identifies an intention by source and destination. */
@GoStruct("IntentionQueryExact")
public record IntentionQueryExact(
        @Key("SourceNS") String sourceNamespace,
        String sourceName,
        @Key("DestinationNS") String destinationNamespace,
        String destinationName,
        @OmitEmpty String sourcePartition,
        @OmitEmpty String destinationPartition,
        @OmitEmpty String sourcePeer,
        @OmitEmpty String sourceSamenessGroup) {}
