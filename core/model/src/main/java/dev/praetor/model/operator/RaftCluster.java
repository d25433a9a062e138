package dev.praetor.model.operator;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;

/**
 * One of several Raft clusters whose servers share a gossip pool. Consul has no such type.
 *
 * @param servers the node names of its live servers, sorted
 */
@GoStruct("RaftCluster")
public record RaftCluster(@Key("ID") String id, List<String> servers) {}
