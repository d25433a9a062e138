package dev.praetor.model.operator;

import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** A named, cluster-wide value. */
@GoStruct("SystemMetadataEntry")
public record SystemMetadataEntry(
        String key, String value, @Inline RaftIndex raftIndex) {}
