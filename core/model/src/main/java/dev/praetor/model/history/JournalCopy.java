package dev.praetor.model.history;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of a peer's journal.
 *
 * @param next the cursor of the next page; empty if this is the last one
 * @param floor the peer has every record above this index
 * @param floorMillis the peer has every record after this time
 * @param excluded the key prefixes for which the peer's records are incomplete
 * @param evicted the keys whose records are incomplete up to a higher index than the floor
 */
@GoStruct("JournalCopy")
public record JournalCopy(
        @Nullable List<HistoryRecord> records,
        String next,
        @Unsigned long floor,
        long floorMillis,
        @Nullable List<String> excluded,
        @Nullable List<EvictedKey> evicted) {}
