package dev.praetor.model.recovery;

import dev.praetor.model.wire.GoStruct;

/**
 * The facts about a server that can reveal a fork: two logs with one cluster ID that have committed different entries.
 *
 * @param rejectedLeader the ID of a leader that it is rejecting because their logs conflict, or an empty string
 * @param votersTerm with {@code votersIndex}, the entry that gave the server its current voters, or a later one
 */
@GoStruct("ForkEvidence")
public record ForkEvidence(String rejectedLeader, long votersTerm, long votersIndex) {}
