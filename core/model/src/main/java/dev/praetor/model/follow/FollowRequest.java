package dev.praetor.model.follow;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of an event stream. A blocking query also returns as soon as the token's permissions differ from the
 * known ones.
 *
 * @param knownIndex the index of the rows that the caller has; 0 if it has none
 * @param knownPermissions the fingerprint of the permissions that those rows were read with
 * @param omitOverlap whether a blocking query may omit rows that the caller has, to save network traffic
 * @param omitRuns true if any read may omit instances that the caller has, also between two changes; otherwise null
 * @param resumeFrom if not 0, asks for the rows as a client saw them at this index, instead of the current ones
 */
@GoStruct("FollowRequest")
public record FollowRequest(
        String datacenter,
        FollowTarget target,
        @Unsigned long knownIndex,
        String knownPermissions,
        boolean omitOverlap,
        @Addition @Nullable Boolean omitRuns,
        @Unsigned long resumeFrom,
        @Inline QueryOptions options)
        implements AddressedRead {}
