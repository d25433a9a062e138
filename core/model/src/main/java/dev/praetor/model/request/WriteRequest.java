package dev.praetor.model.request;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.CallerToken;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import org.jspecify.annotations.Nullable;

/**
 * The common part of every write.
 *
 * @param token the caller's secret
 * @param reportIndex true if the caller wants the write's index and can decode it from the response; otherwise null
 */
@GoStruct("WriteRequest")
public record WriteRequest(
        @CallerToken String token,
        @Addition @Key("PraetorReportIndex") @Nullable Boolean reportIndex) {

    public WriteRequest(String token) {
        this(token, null);
    }

    /** Returns the common part of a write whose response reports its index. */
    public static WriteRequest reportingIndex(String token) {
        return new WriteRequest(token, true);
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "WriteRequest[]";
    }
}
