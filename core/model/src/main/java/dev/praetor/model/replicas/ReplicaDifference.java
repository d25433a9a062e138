package dev.praetor.model.replicas;

import dev.praetor.model.wire.GoStruct;
import java.util.List;

/**
 * The last comparison in which a server differed.
 *
 * @param disputed whether there was no agreeing majority
 * @param resolved whether the server has agreed or left the cluster since
 */
@GoStruct("ReplicaDifference")
public record ReplicaDifference(String node, List<String> tables, long index, boolean disputed, boolean resolved) {}
