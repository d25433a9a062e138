package dev.praetor.model.recovery;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/** A server in the Raft configuration that does not respond. */
@GoStruct("LostServer")
public record LostServer(@Key("ID") String id, String node) {}
