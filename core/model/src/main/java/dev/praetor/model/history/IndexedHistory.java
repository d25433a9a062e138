package dev.praetor.model.history;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of history. The index in the metadata is that of the server's state when it built the page.
 *
 * @param next the cursor of the next page; empty if this is the last one
 * @param restricted whether the request selects objects that the token could not read, whether or not they exist
 * @param count the number of records on the page, or the requested count
 * @param permissions the fingerprint of the permissions that the page was read with
 * @param repeats the records that a collapsed page omits
 * @param excluded for a diff, the selected prefixes whose changes history lacks
 */
@GoStruct("IndexedHistory")
public record IndexedHistory(
        @Nullable List<HistoryRecord> records,
        String next,
        @OmitEmpty boolean restricted,
        long count,
        String permissions,
        @Nullable List<Repeats> repeats,
        @OmitEmpty @Nullable List<String> excluded,
        @Inline QueryMeta meta) {}
