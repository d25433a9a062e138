package dev.praetor.consensus;

/**
 * A member's view of the current leader.
 *
 * @param term the current term, or 0 before the first election
 * @param leaderId the leader's node ID, or empty if it is unknown
 * @param leading whether this member is the leader and has applied all entries from earlier terms
 */
public record Leadership(long term, String leaderId, boolean leading) {}
