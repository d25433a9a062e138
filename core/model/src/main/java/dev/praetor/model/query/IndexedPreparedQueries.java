package dev.praetor.model.query;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response listing prepared queries. */
@GoStruct("IndexedPreparedQueries")
public record IndexedPreparedQueries(
        @Nullable List<PreparedQuery> queries, @Inline QueryMeta meta) {}
