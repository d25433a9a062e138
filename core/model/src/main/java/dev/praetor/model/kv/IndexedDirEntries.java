package dev.praetor.model.kv;

import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A response listing KV entries.
 *
 * @param expires the deadline of a single key with a TTL; otherwise null
 * @param candidate in a follower's list, the ID of the candidate that it includes, or {@code none}; otherwise empty
 */
@GoStruct("IndexedDirEntries")
public record IndexedDirEntries(
        @Nullable List<DirEntry> entries,
        @Inline QueryMeta meta,
        @Addition @Nullable Instant expires,
        @Addition String candidate)
        implements OrderedResponse {

    public IndexedDirEntries(@Nullable List<DirEntry> entries, QueryMeta meta) {
        this(entries, meta, null, "");
    }
}
