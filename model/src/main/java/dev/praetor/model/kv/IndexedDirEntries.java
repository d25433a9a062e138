package dev.praetor.model.kv;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response listing KV entries. */
@GoStruct("IndexedDirEntries")
public record IndexedDirEntries(
        @Nullable List<DirEntry> entries, @Inline QueryMeta meta) {}
