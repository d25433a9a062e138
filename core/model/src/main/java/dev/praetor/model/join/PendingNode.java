package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;

/**
 * A node that a CA rotation is waiting for.
 *
 * @param alive whether it is a live member of the LAN pool
 */
@GoStruct("PendingNode")
public record PendingNode(String node, boolean alive) {}
