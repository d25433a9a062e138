package dev.praetor.model.request;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of every read response (wire-rpc.md section 4).
 *
 * @param index the index of the result; clients see at least 1
 * @param lastContact the time since the server heard from the leader; zero on the leader
 * @param consistencyLevel empty on the wire
 * @param notModified whether the data was omitted because it is unchanged
 * @param backend 0 for a blocking query, 1 for streaming
 * @param resultsFilteredByAcls whether ACLs hid some rows
 * @param past true if the result is that of a past state, whose index is {@code index}; otherwise null
 * @param isProtected true if a protect threshold overrode the health filter; otherwise null
 */
@GoStruct("QueryMeta")
public record QueryMeta(
        @Unsigned long index,
        Duration lastContact,
        boolean knownLeader,
        String consistencyLevel,
        boolean notModified,
        int backend,
        @Key("ResultsFilteredByACLs") boolean resultsFilteredByAcls,
        @Addition @Nullable Boolean past,
        @Addition @Key("HealthFilterSkipped") @Nullable Boolean isProtected) {

    /** The {@code backend} of a result that came from a stream. */
    public static final int STREAMING = 1;

    /** Creates the metadata of a result from the latest state. */
    public QueryMeta(
            @Unsigned long index,
            Duration lastContact,
            boolean knownLeader,
            String consistencyLevel,
            boolean notModified,
            int backend,
            boolean resultsFilteredByAcls) {
        this(
                index,
                lastContact,
                knownLeader,
                consistencyLevel,
                notModified,
                backend,
                resultsFilteredByAcls,
                null,
                null);
    }

    /** Returns a copy for a result from a past state. */
    public QueryMeta asPast() {
        return QueryMetaBuilder.from(this).past(true).build();
    }

    /** Marks the result as protected if its health filter was skipped. */
    public QueryMeta protectedIf(boolean skipped) {
        return skipped ? QueryMetaBuilder.from(this).isProtected(true).build() : this;
    }

    /** Returns a copy with the ACL filter flag set. */
    public QueryMeta filteredByAcls(boolean filtered) {
        return filtered == resultsFilteredByAcls
                ? this
                : QueryMetaBuilder.from(this).resultsFilteredByAcls(filtered).build();
    }

    /** Returns a copy for a response that did not involve the leader. */
    public QueryMeta withoutLeader() {
        return QueryMetaBuilder.from(this).knownLeader(false).build();
    }
}
