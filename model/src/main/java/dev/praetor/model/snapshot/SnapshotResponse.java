package dev.praetor.model.snapshot;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** The response to a {@link SnapshotRequest}. For a successful save, the snapshot follows it. */
@GoStruct("SnapshotResponse")
public record SnapshotResponse(String error, @Inline QueryMeta meta) {}
