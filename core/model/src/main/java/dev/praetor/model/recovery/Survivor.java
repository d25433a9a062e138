package dev.praetor.model.recovery;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * A server that keeps its place after a recovery.
 *
 * @param lastIndex the index of its last Raft log entry
 */
@GoStruct("Survivor")
public record Survivor(@Key("ID") String id, String node, long lastIndex) {}
