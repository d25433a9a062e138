package dev.praetor.model.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.PageInfo;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of entries or of key names. Both are empty in the response to a count. */
@GoStruct("KeyPage")
public record KeyPage(
        @Nullable List<DirEntry> entries,
        @Nullable List<Bytes> keys,
        PageInfo page,
        @Inline QueryMeta meta) implements OrderedResponse {}
