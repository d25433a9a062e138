package dev.praetor.model.follow;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of an event stream.
 *
 * @param status {@link #ROWS}, {@link #UNCHANGED} or {@link #UNKNOWN}
 * @param overlap the rows that are omitted because the caller has them
 * @param permissions the fingerprint of the token's permissions
 * @param restoreIndex the index of the last snapshot restore, or 0
 */
@GoStruct("FollowResponse")
public record FollowResponse(
        String status,
        @Nullable List<DirEntry> entries,
        @Nullable List<CheckServiceNode> nodes,
        Overlap overlap,
        String permissions,
        @Unsigned long restoreIndex,
        @Inline QueryMeta meta)
        implements OrderedResponse {

    /** The response holds the rows. */
    public static final String ROWS = "rows";

    /** The rows are those that the caller has, so they are omitted. */
    public static final String UNCHANGED = "unchanged";

    /** The server cannot tell which rows the client saw at the index to resume from. */
    public static final String UNKNOWN = "unknown";
}
