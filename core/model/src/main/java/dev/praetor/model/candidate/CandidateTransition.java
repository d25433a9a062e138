package dev.praetor.model.candidate;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * The log command that renews, cancels or expires an active candidate.
 *
 * @param prefix the candidate's prefix, by which the leader orders its end and the sync that stores it
 * @param state the new state; {@link Candidate#ACTIVE} for a renewal
 * @param deadline a renewal's new deadline, or the one that has expired
 * @param reason the name of a {@link CancelReason}. Only history reads it
 */
@GoStruct("CandidateTransition")
public record CandidateTransition(
        @Key("ID") String id,
        Bytes prefix,
        String state,
        long deadline,
        @Addition String reason) {

    public CandidateTransition(String id, Bytes prefix, String state, long deadline) {
        this(id, prefix, state, deadline, "");
    }
}
