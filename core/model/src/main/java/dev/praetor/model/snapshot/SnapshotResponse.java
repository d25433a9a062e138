package dev.praetor.model.snapshot;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link SnapshotRequest}. For a successful save, the snapshot follows it.
 *
 * @param skipped the data that a restore dropped, or null if there is none
 * @param warning names the restored objects that need attention, or is null if there are none
 */
@GoStruct("SnapshotResponse")
public record SnapshotResponse(
        String error,
        @Inline QueryMeta meta,
        @Addition @Key("PraetorSkipped") @Nullable List<SkippedData> skipped,
        @Addition @Key("PraetorWarning") @Nullable String warning) {

    public SnapshotResponse(String error, QueryMeta meta) {
        this(error, meta, null, null);
    }
}
