package dev.praetor.model.candidate;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Describes a sync that only its canaries can read. It holds no values.
 *
 * @param keys the changed keys, in order; empty once the candidate has ended
 * @param modifyIndex the index of its start or its end
 */
@GoStruct("Candidate")
public record Candidate(
        @Key("ID") String id,
        Bytes prefix,
        String message,
        String state,
        List<Bytes> keys,
        List<Canary> canaries,
        @Unsigned long createIndex,
        @Unsigned long modifyIndex) {

    public static final String PATH = "/v1/praetor/candidates";
    public static final String RENEW_PATH = "/v1/praetor/candidate-renew";
    public static final String STORE_PATH = "/v1/praetor/candidate-store";

    /** The response header that a follower copies into its report: {@link #NONE} or a candidate's ID. */
    public static final String HEADER = "X-Praetor-Candidate";

    /** Stands for the stored version, in a read that could have returned a candidate. */
    public static final String NONE = "none";

    // The states. All but the first are final.
    public static final String ACTIVE = "active";
    public static final String STORED = "stored";
    public static final String WRITTEN = "written";
    public static final String CANCELED = "canceled";
    public static final String CANARY_LEFT = "canary-left";
    public static final String EXPIRED = "expired";

    /** How long a candidate lasts without a renewal. */
    public static final Duration TTL = Duration.ofSeconds(15);

    public static final Duration RENEW_INTERVAL = Duration.ofSeconds(2);

    /** How long a canary may keep a candidate without a successful read. */
    public static final Duration MAX_SILENCE = Duration.ofSeconds(15);

    public static final int MAX_CANARIES = 1_000;
    public static final int MAX_ACTIVE = 64;

    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** Returns whether a string is a valid ID, which {@link #NONE} and the empty string are not. */
    public static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    public boolean isActive() {
        return state.equals(ACTIVE);
    }

    /** Returns whether a key could be under both this candidate's prefix and another. */
    public boolean overlaps(Bytes other) {
        return prefix.startsWith(other) || other.startsWith(prefix);
    }

    public boolean changes(Bytes key) {
        return key.startsWith(prefix) && Collections.binarySearch(keys, key) >= 0;
    }

    public boolean changesUnder(Bytes followed) {
        int found = Collections.binarySearch(keys, followed);
        int next = found < 0 ? -found - 1 : found;
        return next < keys.size() && keys.get(next).startsWith(followed);
    }
}
