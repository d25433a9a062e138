package dev.praetor.model.history;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.Paging;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists history records. With a minimum query index, it first waits for a record above that index.
 *
 * @param kinds the names of the kinds; empty for all but elections and trials
 * @param names null for all names
 * @param node empty for all nodes
 * @param since the exclusive {@link Point} to start from; empty for the oldest record
 * @param until the inclusive point to end at; empty for now
 * @param after the cursor from the previous page; empty for the first page
 * @param diff whether to merge the records of each object
 * @param oldestFirst reverses the order; not allowed with {@code diff}
 * @param follow whether the list must end before a snapshot restore whose record it would not contain
 * @param count whether to return only the number of records, regardless of the limit
 * @param collapse whether to count repeated changes instead of listing them all
 * @param trials whether to add records of trials
 * @param maintenance whether to add the kind {@link #MAINTENANCE}
 */
@GoStruct("HistoryRequest")
public record HistoryRequest(
        String datacenter,
        @Nullable List<String> kinds,
        @Nullable NameFilter names,
        String node,
        String since,
        String until,
        int limit,
        String after,
        boolean diff,
        boolean oldestFirst,
        boolean follow,
        boolean count,
        boolean collapse,
        boolean trials,
        boolean maintenance,
        @Inline QueryOptions options)
        implements AddressedRead {

    /** Selects the records of checks that {@linkplain HistoryRecord#switchesMaintenance switch maintenance mode}. */
    public static final String MAINTENANCE = "maintenance";

    public static final int DEFAULT_LIMIT = 100;
    public static final int MAX_LIMIT = Paging.MAX_LIMIT;
}
