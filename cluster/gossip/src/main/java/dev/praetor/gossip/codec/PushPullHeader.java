package dev.praetor.gossip.codec;

import dev.praetor.model.wire.GoStruct;

/**
 * The header of a {@link PushPull}.
 *
 * @param nodes the number of nodes that follow
 * @param userStateLen the length in bytes of the delegate's state, which follows the nodes
 */
@GoStruct("memberlist.pushPullHeader")
record PushPullHeader(int nodes, int userStateLen, boolean join) {}
