package dev.praetor.model.replicas;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * The log command that marks the state to compare. Both fields are random, and known only to readers of the Raft log.
 *
 * @param id names the checkpoint in requests between servers
 * @param salt goes into every hash, so that a hash cannot confirm a guess about the data
 */
@GoStruct("ReplicaCheckpoint")
public record Checkpoint(@Key("ID") String id, String salt) {}
