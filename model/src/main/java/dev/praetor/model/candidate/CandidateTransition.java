package dev.praetor.model.candidate;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * The log command that renews, cancels or expires an active candidate.
 *
 * @param prefix the candidate's prefix, by which the leader orders its end and the sync that stores it
 * @param state the new state; {@link Candidate#ACTIVE} for a renewal
 * @param deadline a renewal's new deadline, or the one that has expired
 */
@GoStruct("CandidateTransition")
public record CandidateTransition(@Key("ID") String id, Bytes prefix, String state, long deadline) {}
