package dev.praetor.model.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import java.util.Objects;

/**
 * A candidate as history shows it. It holds no values, and no text from a canary.
 *
 * @param state one of a candidate's states
 * @param reason the job's reason for canceling, or empty
 * @param outcome the state and the reason in words; empty while the trial runs
 * @param moreKeys whether {@link #MAX_LIST_BYTES} cut off the keys
 * @param moreCanaries whether it cut off the canaries
 */
@GoStruct("TrialSummary")
public record TrialSummary(
        String message,
        String state,
        String reason,
        String outcome,
        List<Bytes> keys,
        boolean moreKeys,
        List<Canary> canaries,
        boolean moreCanaries) {

    /** The limit on the encoded size of each list. */
    public static final int MAX_LIST_BYTES = 16 << 10;

    /** Returns the trial after a record of the kind {@link HistoryKind#TRIAL}. */
    public static TrialSummary of(HistoryRecord record) {
        return HistoryObjects.decode(Objects.requireNonNull(record.after()), TrialSummaryCodec.INSTANCE);
    }

    public Bytes encode() {
        return HistoryObjects.encode(this, TrialSummaryCodec.INSTANCE);
    }
}
